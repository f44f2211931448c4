package org.candour.config.builder;

import static org.candour.config.builder.PathwayStepForm.NAME;
import static org.candour.config.builder.PathwayStepForm.WHO;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.candour.config.builder.BuilderForm.Effect;
import org.candour.config.form.FormField;
import org.candour.config.form.LocalCriteria;
import org.candour.config.form.OptionRestriction;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.SectionNames;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.rule.Sentence;

/** What a decision or an approval needs. */
final class DecisionInputs extends TypeInputs {
  private static final String COUNTED = "counted";
  private static final String ON = "on";
  private static final String COVERS = "covers";
  private static final String EVERY = "every";
  private static final String ONLY = "only";
  private static final String SILENCE = "silence";
  private static final String GO_AHEAD = "go-ahead";

  DecisionInputs(StepPlace place, StepType type, PolicyNode step) {
    super(place, type, step);
  }

  /** A review's figures measure one decision, so a second is not offered the part. */
  private boolean canBeCounted() {
    return isNew()
        && type == StepType.DECISION
        && place.review().filter(review -> !review.isMatter()).isPresent()
        && place.order.steps().descendants().noneMatch(option -> option.has("counts as"));
  }

  private String decision() {
    return isNew() ? place.earlierDecisions().stream().findFirst().orElse("") : step.text(ON);
  }

  /** Names the outcomes that lead to an approval's place; empty if it is under none of them. */
  private List<String> outcomesHere() {
    if (type != StepType.APPROVAL) {
      return List.of();
    }
    PolicyNode options = place.order.steps().get(decision()).get("options");
    Set<String> here =
        isNew() ? place.outcomesOf(decision()) : place.order.outcomesBefore(step.key(), decision());
    return options.keys().stream()
        .filter(here::contains)
        .map(id -> "“" + SectionNames.nameOf(options, id) + "”")
        .toList();
  }

  @Override
  void fill(FormValues values) {
    values.put(ON, decision());
    if (!outcomesHere().isEmpty()) {
      values.put(COVERS, isNew() ? EVERY : ONLY);
    }
    values.put(SILENCE, step.findText("silence means").orElse("waits"));
    values.tick(COUNTED, canBeCounted());
    if (isNew()) {
      values.put(WHO, "");
      if (type == StepType.APPROVAL) {
        values.put(NAME, "Approve the decision");
      } else if (canBeCounted()) {
        values.put(NAME, "Decide whether to hold a review");
      }
    }
  }

  @Override
  List<FormField> inputs() {
    if (type == StepType.DECISION) {
      return canBeCounted()
          ? List.of(FormField.check(COUNTED, "This decides whether to hold a review"))
          : List.of();
    }
    List<String> earlier = place.earlier();
    List<PolicyFormOption> decisions =
        place.order.stepsExcept("").stream()
            .filter(other -> earlier.contains(other.value()))
            .filter(other -> place.order.steps().get(other.value()).has("decision"))
            .toList();
    List<FormField> inputs = new ArrayList<>();
    inputs.add(FormField.select(ON, "Which decision?", decisions));
    if (!outcomesHere().isEmpty()) {
      inputs.add(
          FormField.select(
                  COVERS,
                  "Which outcomes need this approval?",
                  PolicyFormOption.listOf(
                      EVERY, "Every outcome", ONLY, "Only " + Sentence.and(outcomesHere())))
              .withHint("An approval of every outcome comes straight after the decision."));
    }
    inputs.add(
        FormField.select(
            SILENCE,
            "What happens if there is no response by the deadline?",
            PolicyFormOption.listOf(
                "waits",
                "The review waits",
                "agrees",
                "It counts as approval",
                "refuses",
                "The decision is sent back",
                PanelForm.NOT_SET,
                "Not set")));
    return inputs;
  }

  @Override
  List<Effect> effects() {
    Effect outcomes =
        new Effect(
            "Outcomes",
            "It starts with one outcome that goes on and one that ends the review. You can change them on the next page.");
    Effect returns =
        new Effect(
            "Returns",
            "The decision does not wait for the agencies’ returns. To close them when it is made, select the returns and change “Until when are returns needed?”");
    return type == StepType.DECISION
        ? (place.returnsBeside(type).isEmpty() ? List.of(outcomes) : List.of(outcomes, returns))
        : List.of(
            new Effect(
                "Approved", "The review goes on. The steps after the decision wait for this."),
            new Effect("Sent back", "The approver says why, and the decision is made again."));
  }

  @Override
  String goesOnWith() {
    return type == StepType.DECISION ? GO_AHEAD : "";
  }

  @Override
  void apply(Entries entries, PolicyDocument document, PolicyPath path) {
    PolicyNode changed = document.open(path);
    if (type == StepType.APPROVAL) {
      applyApproval(entries, changed);
      if (entries.is(COVERS, EVERY)
          || (isNew() && entries.changed(ON) && !entries.is(COVERS, ONLY))) {
        document.order(path.parent()).followEveryOutcome(path.key(), changed.text(ON));
      }
    } else if (isNew() && canBeCounted() && entries.ticked(COUNTED)) {
      PolicyNode options = changed.open("options");
      options.open(GO_AHEAD).set("name", "Hold a review").set("counts as", "learning-review");
      options.open("stop").set("name", "No review").set("counts as", OptionRestriction.NO_REVIEW);
      document
          .open(path.parent().parent())
          .get("tests")
          .children()
          .forEach(criterion -> LocalCriteria.ask(changed, criterion));
    } else if (isNew()) {
      changed.open("options").set(GO_AHEAD, "Go ahead").set("stop", "Do not go ahead");
    }
    if (isNew()) {

      boolean approval = type == StepType.APPROVAL;
      String wording = approval ? "Why is it being sent back?" : "Reasons for the decision";
      ask(entries, document, path, "reasons", wording, "text")
          .set("means", Meaning.REASONS.keyword())
          .set("for", approval ? "sent-back" : "");
    }
  }

  private void applyApproval(Entries entries, PolicyNode changed) {
    String decision = entries.required(ON, "Select the decision that is approved");
    changed.set(ON, decision);
    changed.set(
        "silence means", entries.required(SILENCE, "Select what happens if there is no response"));
    if (isNew()) {
      List<String> others = new ArrayList<>(StepOrder.links(changed, StepOrder.AFTER));
      others.remove(decision);
      StepOrder.setLinks(changed, StepOrder.AFTER, others);
      changed.open("outcomes").open("approved").set("name", "Approved").set("then", "goes on");
      changed.open("outcomes").open("sent-back").set("name", "Sent back").set("then", "goes back");
    }
  }
}
