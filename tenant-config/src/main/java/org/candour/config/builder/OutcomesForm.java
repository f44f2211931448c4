package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.builder.Entries.RowKey;
import org.candour.config.builder.Outcomes.Next;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.LocalCriteria;
import org.candour.config.form.OptionRestriction;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.PolicyIdGenerator;
import org.candour.config.form.SectionNames;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.criteria.StatutoryReview;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.engine.progress.DecidedOpening;
import org.candour.engine.progress.ReviewOutcome;

/** Changes the outcomes of a decision, and what happens after each. */
public final class OutcomesForm extends BuilderForm {
  private static final String LIST = "option";
  private static final String NEXT = "next";
  private static final String COUNTS_AS = "counts as";
  private static final String LEADS_TO = "leads to";
  private static final String REOPENS = "reopens";
  private static final String FIGURES = "How do the figures count it?";

  /** Separates two settings that are made in one choice. */
  private static final String SEPARATOR = "=";

  private static final List<PolicyFormOption> REVIEWS =
      PolicyFormOption.listOf(
          "learning-review",
          "A review that is not statutory",
          statutory(StatutoryReview.CHILD),
          "A statutory review of a child’s case",
          statutory(StatutoryReview.ADULT),
          "A statutory review of an adult’s case",
          statutory(StatutoryReview.DOMESTIC_ABUSE),
          "A statutory review of a domestic abuse death",
          statutory(StatutoryReview.OTHER),
          "Another statutory review");

  private static final List<PolicyFormOption> ENDINGS =
      PolicyFormOption.listOf(
          OptionRestriction.NO_REVIEW,
          "No further action",
          Outcomes.OTHER_ACTION,
          "Other action, but no review");

  private final PolicyPath path;
  private final StepPlace place;
  private final PolicyNode current;
  private final Outcomes saved;

  /** Creates the form for the decision at a path. */
  OutcomesForm(EditablePolicy policy, PolicyPath path) {
    super(policy);
    this.path = path;
    this.place = StepPlace.of(policy, path);
    this.current = root.at(path).get("options");
    this.saved = new Outcomes(place, place.order, path.key());
  }

  private static String statutory(StatutoryReview kind) {
    return OptionRestriction.STATUTORY_REVIEW + SEPARATOR + kind.keyword();
  }

  public String decision() {
    return path.key();
  }

  @Override
  public String title() {
    String owner =
        policy
            .framework()
            .flatMap(path::stepIn)
            .map(step -> step.owner().displayText())
            .orElse("they");
    return "What can " + owner + " decide?";
  }

  @Override
  public String caption() {
    return place.reviewName() + ", " + place.order.quoted(decision());
  }

  /** One outcome without a category would take the whole decision out of the figures. */
  private boolean mustBeCounted() {
    return current.children().stream().anyMatch(option -> option.has(COUNTS_AS));
  }

  private boolean canBeCounted() {
    return mustBeCounted() || isMainDecision();
  }

  private boolean isMainDecision() {
    return place.typeOf(decision()) == StepType.DECISION
        && place.review().filter(review -> !review.isMatter()).stream()
            .flatMap(review -> ReviewOutcome.mainDecisions(review).stream())
            .anyMatch(main -> main.id().equals(decision()));
  }

  /** A deferral reopens only the decision. One that already reopens more can still be changed. */
  private boolean asksWhatToRepeat(RowKey row) {
    return !isMainDecision()
        || (!row.isNew()
            && current.get(row.id()).texts(REOPENS).stream()
                .anyMatch(step -> !step.equals(decision())));
  }

  @Override
  void fill(FormValues values) {
    for (PolicyNode option : current.children()) {
      RowKey row = Entries.row(LIST, option.key());
      Next next = saved.next(option.key());
      values.put(row.field("name"), SectionNames.nameOf(current, option.key()));
      values.put(row.field(NEXT), next.field());
      if (next == Next.BACK && !asksWhatToRepeat(row)) {
        continue;
      }
      List<String> answers = option.texts(next == Next.BACK ? REOPENS : COUNTS_AS);
      String answer =
          String.join("", answers) + option.findText(LEADS_TO).map(SEPARATOR::concat).orElse("");
      values.put(
          row.field(next.field()),
          saved
              .opening(option.key())
              .map(
                  step ->
                      step.text(Outcomes.OPENS)
                          + step.findText(Outcomes.DECIDED_AS).map(SEPARATOR::concat).orElse(""))
              .orElse(answers.size() > 1 ? FormField.KEEP : answer));
    }
  }

  private List<RowKey> rows(Entries entries) {
    return entries.rows(LIST, current.keys(), 0);
  }

  private List<PolicyFormOption> otherReviews() {
    return policy.framework().stream()
        .filter(framework -> place.review().filter(review -> !review.isMatter()).isPresent())
        .flatMap(framework -> framework.caseTypes().stream())
        .filter(review -> review.until().isEmpty() && !path.isWithin("reviews." + review.id()))
        .flatMap(this::waysToStart)
        .toList();
  }

  private boolean mustStartAfresh(ReviewType next) {
    return place
        .review()
        .filter(review -> !DecidedOpening.skipsCompulsoryReview(review, next))
        .isEmpty();
  }

  /** A review can start at its first step, or already decided with one of its outcomes. */
  private Stream<PolicyFormOption> waysToStart(ReviewType next) {
    boolean mustStartAfresh = mustStartAfresh(next);
    Stream<PolicyFormOption> decided =
        ReviewOutcome.mainDecisions(next).stream()
            .flatMap(decision -> decision.options().stream())
            .filter(
                option ->
                    !mustStartAfresh
                        && !option.goesBack()
                        && !option.concepts().contains(OptionRestriction.NO_REVIEW))
            .map(
                option ->
                    new PolicyFormOption(
                        next.id() + SEPARATOR + option.id(),
                        next.name() + ", already decided as “" + option.label() + "”",
                        ""));
    return Stream.concat(Stream.of(new PolicyFormOption(next.id(), next.name(), "")), decided);
  }

  /** Offers the steps that can be done before the decision. "Nothing" repeats only itself. */
  private List<PolicyFormOption> repeatable() {
    List<PolicyFormOption> steps =
        place.order.stepsExcept(decision()).stream()
            .filter(other -> !place.order.leadingTo(other.value()).contains(decision()))
            .filter(other -> place.has(step -> step.id().equals(other.value()) && isWork(step)))
            .toList();
    return PolicyFormOption.withFirst(decision(), "Nothing", steps);
  }

  private static boolean isWork(Step step) {
    return !step.isReplaced()
        && step.doneWith().isEmpty()
        && step.items().forEach().isEmpty()
        && !(step instanceof Step.Obligation duty && duty.byReferral());
  }

  @Override
  List<InputGroup> groups(Entries entries) {
    List<PolicyFormOption> reviews = otherReviews();
    List<PolicyFormOption> repeatable = repeatable();
    List<PolicyFormOption> answers =
        Stream.of(Next.values())
            .filter(next -> next != Next.START || !reviews.isEmpty())
            .map(next -> new PolicyFormOption(next.field(), next.label(), ""))
            .toList();
    List<InputGroup.Row> rows = new ArrayList<>();
    for (RowKey row : rows(entries)) {
      List<FormField> inputs = new ArrayList<>();
      inputs.add(FormField.text(row.field("name"), "Outcome"));
      inputs.add(FormField.select(row.field(NEXT), "What happens next?", answers));
      if (canBeCounted()) {
        inputs.add(FormField.select(row.field(Next.GO_ON.field()), FIGURES, REVIEWS));
        inputs.add(FormField.select(row.field(Next.END.field()), FIGURES, ENDINGS));
      }
      if (!reviews.isEmpty()) {
        inputs.add(FormField.select(row.field(Next.START.field()), "Which type?", reviews));
      }
      if (asksWhatToRepeat(row)) {
        inputs.add(
            FormField.select(
                row.field(Next.BACK.field()), "What is done again first?", repeatable));
      }
      if (!row.isNew()) {
        inputs.add(FormField.check(row.field("remove"), "Remove"));
      }
      String title =
          row.isNew() ? "Outcome " + (rows.size() + 1) : SectionNames.nameOf(current, row.id());
      rows.add(new InputGroup.Row(title, inputs, "", "", row.isNew() ? "" : note(row.id())));
    }
    return List.of(
        new InputGroup("options", "", "", rows, "Add another outcome", List.of()),
        InputGroup.folded(
            "source",
            "Source",
            "A task to start another review will cite this.",
            new SourceInputs(policy).citationInputs()));
  }

  /** Says from when the next review's time runs. */
  private String startOfLimits(String option) {
    PolicyNode task = saved.opening(option).orElseThrow();
    if (task.has(Outcomes.DECIDED_AS)) {
      return "Its time limits count from this referral and decision, even before it is opened.";
    }
    return "It starts with a form of its own. Time limits from its referral count from this"
        + " decision, even before it is opened.";
  }

  private String note(String option) {
    List<String> direct = saved.followers(option).stream().map(place.order::quoted).toList();
    int count = saved.stepsUnder(option);
    String note =
        switch (saved.next(option)) {
          case GO_ON ->
              count == 0
                  ? "No steps follow yet. Select + under it to add one."
                  : Plural.count(count, "step follows.", "steps follow.");
          case START ->
              "The business unit gets a task to open it. This review stays open until then. "
                  + startOfLimits(option);
          case BACK -> "This is not counted as a decision. The deadline does not move.";
          case END -> {
            if (current.get(option).get("closes").is("yes")) {
              yield "It ends at once, and cancels the steps that are still open.";
            }
            yield direct.isEmpty()
                ? "It ends once no step is open. Nothing is cancelled."
                : "It ends after " + Sentence.and(direct) + ". Nothing is cancelled.";
          }
        };
    return note + (current.get(option).has("when") ? " It can be chosen only in some cases." : "");
  }

  @Override
  PolicyPath apply(Entries entries, PolicyDocument document) {
    PolicyNode options = document.open(path).open("options");
    Outcomes outcomes = new Outcomes(place, document.order(path.parent()), decision());
    List<String> names = new ArrayList<>();
    for (RowKey row : rows(entries)) {
      if (entries.ticked(row.field("remove"))) {
        outcomes.remove(row.id()).ifPresent(why -> entries.reject(row.field("name"), why));
      } else if (!entries.isBlank(row, "name", NEXT)) {
        String name = entries.name(row.field("name"), "Enter the outcome", names);
        names.add(name);
        String id = row.isNew() ? PolicyIdGenerator.of(name, current.keysWith(options)) : row.id();
        Optional<Next> next = Next.withField(entries.text(row.field(NEXT)));
        if (next.isEmpty()) {
          entries.reject(row.field(NEXT), "Select what happens after “" + name + "”");
        } else if (entries.changed(
            row.field("name"), row.field(NEXT), row.field(next.get().field()))) {
          PolicyNode option = options.open(id).set("name", name);
          if (entries.changed(row.field(NEXT), row.field(next.get().field()))) {
            applyNext(entries, document, row, outcomes, next.get(), option);
          }
          if (option.keys().size() == 1) {
            options.set(id, name);
          }
        }
      }
    }
    if (!options.equals(current)) {
      if (names.size() < Math.min(2, current.keys().size())) {
        entries.reject("", "Keep at least 2 outcomes. Add another before you remove this one");
      } else if (options.children().stream().allMatch(option -> option.has(REOPENS))) {
        entries.reject("", "Keep at least one outcome that does not go back");
      }
    }
    return path;
  }

  private void applyNext(
      Entries entries,
      PolicyDocument document,
      RowKey row,
      Outcomes outcomes,
      Next next,
      PolicyNode option) {
    String field = row.field(next.field());
    String answer = entries.text(field);
    String name = "“" + option.text("name") + "”";
    if (entries.changed(row.field(NEXT))) {
      option.remove("closes", "unless done", "called", REOPENS, COUNTS_AS, LEADS_TO);
    }
    String[] parts = answer.split(SEPARATOR, 2);
    String detail = parts.length > 1 ? parts[1] : "";
    switch (next) {
      case BACK ->
          option.set(
              REOPENS,
              List.of(
                  asksWhatToRepeat(row)
                      ? entries.required(field, "Select what is done again after " + name)
                      : decision()));
      case START -> {
        entries.required(field, "Select the type of review that " + name + " starts");
        if (mustBeCounted()) {
          countAsStarting(option, parts[0], detail);
        }
      }
      default -> {
        if (mustBeCounted()) {
          entries.required(field, "Select how the figures count " + name);
        }
        option.set(COUNTS_AS, parts[0]).set(LEADS_TO, detail);
      }
    }
    if (entries.changed(row.field(NEXT))) {
      outcomes.relink(option.key(), next).ifPresent(why -> entries.reject(row.field(NEXT), why));
    }
    if (next == Next.START && !answer.isEmpty()) {
      outcomes.open(entries, document, option.key(), parts[0], detail);
    }
    OptionRestriction.inherit(current, option);
    OptionRestriction.lift(current, option);
    if (next != Next.END && entries.changed(row.field(NEXT))) {
      new LocalCriteria(document.open(path.parent().parent())).allow(option);
    }
  }

  /** An outcome that starts a statutory review holds one. */
  private void countAsStarting(PolicyNode option, String type, String decidedAs) {
    Optional<StartedReview> statutory =
        policy
            .framework()
            .flatMap(framework -> framework.pathway(type))
            .map(next -> new StartedReview(next, decidedAs))
            .filter(StartedReview::isStatutory);
    if (statutory.isPresent()) {
      Optional<StatutoryReview> kind = place.review().flatMap(statutory.get()::kind);
      option
          .set(COUNTS_AS, OptionRestriction.STATUTORY_REVIEW)
          .set(LEADS_TO, kind.map(StatutoryReview::keyword).orElse(""));
      return;
    }
    if (option.texts(COUNTS_AS).contains(OptionRestriction.STATUTORY_REVIEW)) {
      option.remove(COUNTS_AS, LEADS_TO);
    }
    option.putIfAbsent(COUNTS_AS, Outcomes.OTHER_ACTION);
  }

  @Override
  List<PolicyFieldError> objections(String edited) {
    return place.idleSettingAdded(edited).stream()
        .map(finding -> new PolicyFieldError("", finding.message()))
        .toList();
  }
}
