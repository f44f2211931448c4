package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.form.CriterionWording;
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
  private static final String ALTERNATIVES = "alternatives";
  private static final String ALL_OF = "all of";
  private static final String ANY_OF = "any of";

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
    values.put("how", ALL_OF);
    if (reviewOutcomes().size() > 1) {
      values.putAll(REQUIRED, reviewOutcomes().stream().map(PolicyFormOption::value).toList());
    }
  }

  @Override
  List<InputGroup> groups(Entries entries) {
    List<FormField> inputs =
        new ArrayList<>(
            List.of(
                FormField.text("name", "Name of the criterion"),
                FormField.of(Widget.LINES, "conditions", "Its conditions, one on each line")
                    .withHint(
                        "For example, The adult has care and support needs. The referral will ask if each is true."),
                FormField.of(
                    Widget.BOXES,
                    "details",
                    "Conditions that your policy already has",
                    knownFacts()),
                FormField.of(
                    Widget.RADIOS,
                    "how",
                    "How many of the conditions are needed?",
                    PolicyFormOption.listOf(ALL_OF, "All of them", ANY_OF, "Any one of them")),
                FormField.of(
                        Widget.LINES,
                        ALTERNATIVES,
                        "Further conditions, of which at least one is also needed (optional)")
                    .withHint(
                        "Enter one on each line. For “A, and either B or C”, enter A above, and B and C here."),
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
    facts.addAll(addFacts(entries, document, "conditions"));
    if (facts.isEmpty()) {
      entries.reject("conditions", "Enter or select at least one condition");
    }
    String how = entries.required("how", "Select how many of the conditions are needed");
    PolicyNode conditions = group(how, facts);
    List<String> alternatives = addFacts(entries, document, ALTERNATIVES);
    if (!alternatives.isEmpty()) {
      List<PolicyNode> parts =
          new ArrayList<>(how.equals(ALL_OF) ? conditions.items(ALL_OF) : List.of(conditions));
      parts.add(group(ANY_OF, alternatives));
      conditions = PolicyNode.empty().set(ALL_OF, parts);
    }
    PolicyNode criterion = PolicyNode.empty().set("name", name);
    String wording = new CriterionWording(document.root()).of(criterion.copy().putAll(conditions));
    new SourceInputs(policy).defineMainRule(entries, document, criterion, wording, "warn");
    criterion.set("strength", entries.required("strength", "Select how it affects the decision"));
    criterion.putAll(conditions);
    applyToDecisions(entries, document.open(reviewPath), criterion);
    PolicyPath tests = reviewPath.child("tests");
    return tests.child(document.add(tests, name, criterion));
  }

  private static PolicyNode group(String how, List<String> facts) {
    return PolicyNode.empty()
        .set(how, facts.stream().distinct().map(fact -> Map.of("fact", fact)).toList());
  }

  /** Returns a yes or no fact for each line of a field, adding those that the policy lacks. */
  private List<String> addFacts(Entries entries, PolicyDocument document, String field) {
    List<String> ids = new ArrayList<>();
    for (String line : entries.lines(field)) {
      Optional<PolicyFormOption> known =
          knownFacts().stream().filter(fact -> fact.label().equalsIgnoreCase(line)).findFirst();
      if (known.isPresent()) {
        ids.add(known.get().value());
      } else {
        NameValidator.problem(line, SectionNames.namesExcept(document.root().get("facts"), ""))
            .ifPresent(problem -> entries.reject(field, problem));
        ids.add(
            document.add(
                PolicyPath.of("facts"),
                line,
                PolicyNode.empty().set("name", line).set("takes", "yes or no")));
      }
    }
    return ids;
  }

  private List<PolicyFormOption> knownFacts() {
    return options(reviewPath, "facts").stream()
        .filter(fact -> root.get("facts").get(fact.value()).text("takes").equals("yes or no"))
        .toList();
  }
}
