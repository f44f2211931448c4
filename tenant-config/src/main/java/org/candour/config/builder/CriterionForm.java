package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.LocalCriteria;
import org.candour.config.form.NameValidator;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.SectionNames;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Sentence;
import org.candour.engine.progress.ReviewOutcome;

/**
 * Adds a criterion to a review type, with the yes or no questions that the referral and the
 * decision ask for it.
 */
final class CriterionForm extends BuilderForm {
  private static final List<PolicyFormOption> STRENGTHS =
      PolicyFormOption.listOf(
          "must meet",
          "It must be met",
          LocalCriteria.MANDATORY,
          "If it is met, there must be a review",
          "must weigh",
          "It must be taken into account",
          "have regard",
          "It should be considered",
          "excludes",
          "If it is met, this type of review is ruled out");

  private static final String REQUIRED = "required";

  private final PolicyPath reviewPath;

  CriterionForm(EditablePolicy policy, PolicyPath reviewPath) {
    super(policy);
    this.reviewPath = reviewPath;
  }

  @Override
  public String title() {
    return "Criteria";
  }

  @Override
  void fill(FormValues values) {
    values.put("strength", "must meet");
    values.put("how", "all of");
    if (reviewOutcomes().size() > 1) {
      values.putAll(REQUIRED, reviewOutcomes().stream().map(PolicyFormOption::value).toList());
    }
  }

  @Override
  List<InputGroup> groups(Entries entries) {
    List<PolicyFormOption> known =
        options(reviewPath, "facts").stream()
            .filter(fact -> root.get("facts").get(fact.value()).text("takes").equals("yes or no"))
            .toList();
    List<FormField> inputs =
        new ArrayList<>(
            List.of(
                FormField.text("name", "Name of the criterion"),
                FormField.of(Widget.LINES, "conditions", "Its conditions, one on each line")
                    .withHint(
                        "For example, The adult has care and support needs. The referral will ask if each is true."),
                FormField.of(
                    Widget.BOXES, "details", "Conditions that your policy already has", known),
                FormField.of(
                    Widget.RADIOS,
                    "how",
                    "How many of the conditions are needed?",
                    PolicyFormOption.listOf("all of", "All of them", "any of", "Any one of them")),
                FormField.select("strength", "How does it affect the decision?", STRENGTHS)
                    .withHint("A decision that goes against it is allowed, but flagged.")));
    if (reviewOutcomes().size() > 1) {
      inputs.add(
          FormField.of(
              Widget.BOXES,
              REQUIRED,
              "If there must be a review, which outcomes count as one?",
              reviewOutcomes()));
    }
    inputs.add(SourceInputs.wordingInput());
    return List.of(
        InputGroup.of("about", "Add a criterion", inputs), new SourceInputs(policy).group(""));
  }

  private List<Step.Decision> decisions() {
    return review().stream()
        .flatMap(review -> ReviewOutcome.mainDecisions(review).stream())
        .toList();
  }

  private Optional<ReviewType> review() {
    return policy.framework().flatMap(framework -> framework.pathway(reviewPath.key()));
  }

  /** Returns the outcomes that hold a review or start another. */
  private List<PolicyFormOption> reviewOutcomes() {
    return decisions().stream()
        .flatMap(
            decision ->
                decision.options().stream()
                    .filter(option -> isReview(decision, option))
                    .map(option -> new PolicyFormOption(key(decision, option), option.label(), "")))
        .toList();
  }

  private boolean isReview(Step.Decision decision, DecisionOption option) {
    return !option.goesBack()
        && (option.holdsReview()
            || StepGraph.startsAnother(review().orElseThrow(), decision, option.id()));
  }

  private static String key(Step.Decision decision, DecisionOption option) {
    return decision.id() + "=" + option.id();
  }

  /** Has each deciding step ask the criterion, and flag the outcomes that it rules out. */
  private void applyToDecisions(Entries entries, PolicyNode review, PolicyNode criterion) {
    boolean mandatory = entries.is("strength", LocalCriteria.MANDATORY);
    boolean chosen = reviewOutcomes().size() > 1;
    if (mandatory && chosen && entries.all(REQUIRED).isEmpty()) {
      entries.reject(REQUIRED, "Select at least one outcome that counts as the review");
    }
    LocalCriteria criteria = new LocalCriteria(review);
    for (Step.Decision decision : decisions()) {
      PolicyNode step = review.open("steps").open(decision.id());
      LocalCriteria.ask(step, criterion);
      for (DecisionOption option : decision.options()) {
        boolean required =
            isReview(decision, option)
                && (!chosen || entries.all(REQUIRED).contains(key(decision, option)));
        if (mandatory && !required && !option.goesBack() && !option.concepts().isEmpty()) {
          criteria.ruleOut(step.open("options").open(option.id()), criterion);
        }
      }
    }
  }

  @Override
  PolicyPath apply(Entries entries, PolicyDocument document) {
    String name =
        entries.name(
            "name",
            "Enter the name of the criterion",
            SectionNames.namesExcept(root.at(reviewPath).get("tests"), ""));
    List<String> facts = new ArrayList<>(entries.all("details"));
    for (String line : entries.lines("conditions")) {
      NameValidator.problem(line, SectionNames.namesExcept(document.root().get("facts"), ""))
          .ifPresent(problem -> entries.reject("conditions", problem));
      facts.add(
          document.add(
              PolicyPath.of("facts"),
              line,
              PolicyNode.empty().set("name", line).set("takes", "yes or no")));
    }
    if (facts.isEmpty()) {
      entries.reject("conditions", "Enter or select at least one condition");
    }
    String how = entries.required("how", "Select how many of the conditions are needed");
    List<String> conditions =
        facts.stream().map(id -> SectionNames.nameOf(document.root().get("facts"), id)).toList();
    PolicyNode criterion = PolicyNode.empty().set("name", name);
    new SourceInputs(policy)
        .defineMainRule(
            entries,
            document,
            criterion,
            "“"
                + name
                + "” is met if "
                + how
                + " these apply: "
                + Sentence.withFullStop(String.join("; ", conditions)),
            "warn");
    criterion.set("strength", entries.required("strength", "Select how it affects the decision"));
    criterion.set(how, facts.stream().map(fact -> Map.of("fact", fact)).toList());
    PolicyNode referral = document.open(reviewPath.child("referral"));
    referral.set(
        "facts",
        Stream.concat(referral.texts("facts").stream(), facts.stream()).distinct().toList());
    applyToDecisions(entries, document.open(reviewPath), criterion);
    PolicyPath tests = reviewPath.child("tests");
    return tests.child(document.add(tests, name, criterion));
  }
}
