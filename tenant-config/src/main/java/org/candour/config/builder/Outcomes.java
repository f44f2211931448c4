package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.config.form.OptionRestriction;
import org.candour.config.form.SectionNames;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.rule.Sentence;

/**
 * Reads and changes which steps follow each outcome of a decision.
 *
 * @param place the decision's place before any change
 * @param order the steps to read and change
 */
record Outcomes(StepPlace place, StepOrder order, String decision) {
  static final String OPENS = "done by opening";
  static final String DECIDED_AS = "decided as";
  static final String OTHER_ACTION = "other-action";

  /** The answers to "What happens next?". */
  enum Next {
    GO_ON("Go on to steps"),
    START("Start another type of review"),
    END("End this review"),
    BACK("Go back and decide again");

    private final String label;

    Next(String label) {
      this.label = label;
    }

    static Optional<Next> withField(String field) {
      return Stream.of(values()).filter(next -> next.field().equals(field)).findFirst();
    }

    /** Returns its value, which is also the name of the question that it leads to. */
    String field() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String label() {
      return label;
    }
  }

  private PolicyNode options() {
    return order.steps().get(decision).get("options");
  }

  Next next(String id) {
    PolicyNode option = options().get(id);
    if (option.has("reopens")) {
      return Next.BACK;
    } else if (opening(id).isPresent()) {
      return Next.START;
    }
    boolean ends =
        option.has("counts as")
            ? Set.of(OptionRestriction.NO_REVIEW, OTHER_ACTION)
                .containsAll(option.texts("counts as"))
            : followers(id).stream().noneMatch(this::isFurtherWork);
    return ends || option.get("closes").is("yes") ? Next.END : Next.GO_ON;
  }

  /** Telling people of a decision, or approving it, is also part of ending a review. */
  private boolean isFurtherWork(String step) {
    return !Set.of(StepType.NOTIFY, StepType.APPROVAL).contains(place.typeOf(step));
  }

  private List<String> links(String step) {
    return Stream.concat(
            StepOrder.links(order.steps().get(step), StepOrder.AFTER).stream(),
            order.alternatives(step).stream())
        .toList();
  }

  private boolean names(String step, String option) {
    return links(step).contains(decision + "=" + option);
  }

  /** Returns the steps that directly follow an outcome, or every outcome. */
  List<String> followers(String option) {
    return order.steps().keys().stream()
        .filter(step -> names(step, option) || links(step).contains(decision))
        .toList();
  }

  /** Counts the steps that follow an outcome, directly or not. */
  int stepsUnder(String option) {
    return (int)
        order.steps().keys().stream()
            .filter(step -> order.leadingTo(step).contains(decision))
            .filter(
                step ->
                    order.branchesOf(step).getOrDefault(decision, Set.of(option)).contains(option))
            .count();
  }

  /** Returns the task of opening another review after an outcome. */
  Optional<PolicyNode> opening(String option) {
    return order.steps().children().stream()
        .filter(step -> step.has(OPENS) && order.leadingTo(step.key()).contains(decision))
        .filter(
            step -> order.branchesOf(step.key()).getOrDefault(decision, Set.of()).contains(option))
        .findFirst();
  }

  /** Removes an outcome, or says why it must stay. */
  Optional<String> remove(String option) {
    removeOpening(option);
    Optional<String> refusal = detach(option, step -> names(step, option));
    options().remove(option);
    return refusal;
  }

  /** Makes the steps agree with an outcome's new effect, or says why they cannot. */
  Optional<String> relink(String option, Next next) {
    removeOpening(option);
    if (next == Next.BACK) {
      return detach(option, step -> names(step, option));
    }
    boolean counted = options().get(option).has("counts as");
    if (next == Next.GO_ON) {
      if (followers(option).stream()
          .noneMatch(step -> names(step, option) && isFurtherWork(step))) {
        others(option, Next.GO_ON).findFirst().ifPresent(other -> share(other, option));
      }
      return counted || next(option) == Next.GO_ON
          ? Optional.empty()
          : Optional.of(
              "No step follows this decision yet. Select “End this review” for now, then + under the outcome");
    }
    if (place.typeOf(decision) == StepType.SIGN_OFF
        && others(option, Next.GO_ON).findAny().isPresent()) {
      return Optional.of(
          "This outcome would still sign off the document. Have it go on or go back, or add a decision that can end the review");
    }
    // A step that already follows an ending is meant to follow every outcome.
    boolean forAll = others(option, Next.END).findAny().isPresent();
    return detach(
            option,
            step ->
                isFurtherWork(step)
                    && (names(step, option) || !(forAll || place.isStatutory(step))))
        .or(
            () ->
                followers(option).stream()
                    .filter(step -> next == Next.END && !counted && isFurtherWork(step))
                    .findFirst()
                    .map(
                        step ->
                            order.quoted(step)
                                + " is needed after every outcome, so the review cannot end here. Select “Go on to steps”"));
  }

  private Stream<String> others(String option, Next next) {
    return options().keys().stream().filter(other -> !other.equals(option) && next(other) == next);
  }

  /** Returns the outcomes that a step follows, leaving out those that go back. */
  private List<String> followed(String step) {
    return options().keys().stream()
        .filter(id -> names(step, id) || (links(step).contains(decision) && next(id) != Next.BACK))
        .toList();
  }

  private void share(String other, String option) {
    for (String step : followers(other)) {
      if (names(step, other)) {
        order.follow(
            step, decision, Stream.concat(followed(step).stream(), Stream.of(option)).toList());
      }
    }
  }

  private Optional<String> detach(String option, Predicate<String> leaves) {
    for (String step : followers(option).stream().filter(leaves).toList()) {
      List<String> kept = new ArrayList<>(followed(step));
      kept.remove(option);
      if (kept.isEmpty()) {
        return Optional.of(
            order.quoted(step) + " follows only this outcome. Move or remove that step first");
      }
      order.follow(step, decision, kept);
    }
    return Optional.empty();
  }

  private void removeOpening(String option) {
    opening(option)
        .filter(task -> Set.of(option).equals(order.branchesOf(task.key()).get(decision)))
        .ifPresent(
            task -> {
              new StepRelinker(order.steps()).bypass(task.key());
              order.steps().remove(task.key());
            });
  }

  /**
   * Gives an outcome the task of opening a type of review, once the decision is approved.
   *
   * @param decidedAs the outcome with which that review starts; empty if it makes its own decision
   */
  void open(
      Entries entries, PolicyDocument document, String option, String review, String decidedAs) {
    String usual =
        "Open the "
            + Sentence.nameInSentence(SectionNames.nameOf(document.root().get("reviews"), review));
    boolean taken = order.stepsExcept("").stream().anyMatch(step -> step.label().equals(usual));
    String name = taken ? usual + " after “" + SectionNames.nameOf(options(), option) + "”" : usual;
    Optional<PolicyNode> existing = opening(option);
    if (existing.isPresent()) {
      PolicyDocument.reword(existing.get(), owed(existing.get().text("duty")), owed(name));
      StepOrder.setName(existing.get().remove("task", "done"), "duty", name)
          .set(OPENS, review)
          .set(DECIDED_AS, decidedAs);
      return;
    }
    PolicyNode task =
        StepOrder.setName(PolicyNode.empty(), "duty", name).set("who", place.businessUnit());
    Stream<String> approvals =
        order.steps().keys().stream()
            .filter(step -> order.steps().get(step).text("on").equals(decision))
            .filter(step -> !order.branchesOf(step).containsKey(decision));
    StepOrder.setLinks(
        task,
        StepOrder.AFTER,
        Stream.concat(Stream.of(decision + "=" + option), approvals).toList());
    new SourceInputs(place.policy)
        .defineRule(
            entries,
            document,
            task.set(OPENS, review).set(DECIDED_AS, decidedAs),
            owed(name),
            "refuse");
    order.takeStageFromAbove(document.add(place.stepsPath, name, task));
  }

  private static String owed(String task) {
    return "This review stays open until “" + task + "” is done.";
  }
}
