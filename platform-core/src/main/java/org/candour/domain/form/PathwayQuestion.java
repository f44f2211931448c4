package org.candour.domain.form;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;

/**
 * A question put at one point of the pathway: on a referral, with a decision, when a duty is done.
 *
 * @param rule the rule that makes the answer compulsory; without one the answer is optional
 * @param onlyFor the options of the decision it belongs to; empty: all of them
 * @param onlyWhen the cases it is asked in; empty: all of them
 * @param mustBe the answers that let the act through; empty: any answer, "none" included
 * @param each the fact that has several entries, of which each is to have one here; empty: none
 * @param unlessAnswered another question of the same form whose answer makes this one optional
 * @param prefill what the form suggests as the answer
 * @param newlyRequired whether entries from before the policy required it may lack an answer
 * @param document the rules for the document, if it takes one
 * @param replacedBy what has taken its place, if forms no longer ask it
 */
public record PathwayQuestion(
    Field field,
    Optional<Rule> rule,
    Set<String> onlyFor,
    Optional<Criterion> onlyWhen,
    Set<String> mustBe,
    Optional<Field> each,
    Optional<String> unlessAnswered,
    Optional<Prefill> prefill,
    boolean newlyRequired,
    DocumentRules document,
    Optional<Replacement> replacedBy) {
  public PathwayQuestion {
    onlyFor = Set.copyOf(onlyFor);
    mustBe = Set.copyOf(mustBe);
  }

  /** Creates a question that is not tied to the entries of a group fact. */
  public PathwayQuestion(
      Field field,
      Optional<Rule> rule,
      Set<String> onlyFor,
      Optional<Criterion> onlyWhen,
      Set<String> mustBe) {
    this(
        field,
        rule,
        onlyFor,
        onlyWhen,
        mustBe,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        DocumentRules.NONE,
        Optional.empty());
  }

  /** Returns the number of entries required, or empty if the facts do not determine it. */
  public Optional<Integer> entries(Facts facts) {
    return each.map(fact -> facts.of(fact.id()).open())
        .filter(Value.Rows.class::isInstance)
        .map(value -> ((Value.Rows) value).rows().size());
  }

  /**
   * Adapts the question for a case's form: limits the number of entries and adds a hint saying what
   * each is for.
   */
  public PathwayQuestion in(Facts facts) {
    Optional<Integer> number = entries(facts);
    if (number.isEmpty()) {
      return this;
    }
    String listed = each.map(fact -> fact.displayText(facts.of(fact.id()))).orElse("");
    Field sized =
        field
            .upTo(number.get())
            .withHint("Add one entry for each of these, in the same order. " + listed);
    return with(sized, rule, replacedBy);
  }

  /** Returns a copy under another id and label, for asking it more than once on a form. */
  public PathwayQuestion renamed(String id, String label) {
    return with(field.renamed(id, label), rule, replacedBy);
  }

  /** Returns a copy that forms no longer ask. */
  public PathwayQuestion replacedBy(Replacement replacement) {
    return with(field, rule, Optional.of(replacement));
  }

  /** Whether forms ask it. Otherwise it is never required, though an answer is still accepted. */
  public boolean isAsked() {
    return replacedBy.isEmpty();
  }

  public boolean isAnsweredInReport() {
    return replacedBy.equals(Optional.of(Replacement.REPORT));
  }

  /** Whether a stored entry may lack this answer, which a correction can then supply. */
  public boolean isNewRequirement() {
    return newlyRequired || !field.kind().wasAlwaysRequired();
  }

  public boolean isAnswered(Map<String, Value> answers) {
    Value value = answers.get(field.id());
    return value != null && !Field.isBlank(value);
  }

  /** Whether an open question has only a yes or no for an answer. */
  public boolean isBareYesOrNo(Map<String, Value> answers) {
    return field.open()
        && answers.get(field.id()) instanceof Value.Text text
        && OpenQuestion.isBareYesOrNo(text.text());
  }

  public boolean isDocument() {
    return field.kind() == FieldKind.DOCUMENT;
  }

  /** Whether the document is attached at this question, rather than signed off. */
  public boolean isUpload() {
    return isDocument() && document.signsOff().isEmpty();
  }

  /** Returns whether the question is asked for this decision option and these facts. */
  public boolean applies(String option, Facts facts) {
    return isAsked() && concerns(option, facts);
  }

  /**
   * Returns whether it needs an answer, even if something has replaced it. One answer cannot speak
   * for several subjects.
   */
  public boolean concerns(String option, Facts facts) {
    return !facts.isAnsweredForEach(field.id()) && meetsConditions(option, facts);
  }

  public boolean meetsConditions(String option, Facts facts) {
    return (onlyFor.isEmpty() || onlyFor.contains(option))
        && onlyWhen.map(c -> c.evaluate(facts).answer() == Answer.YES).orElse(true);
  }

  /**
   * Validates the answer to this question. For a missing answer the reason cites the rule but omits
   * its text, because several questions may share one rule.
   */
  public Optional<Reason> validate(Map<String, Value> answers) {
    Value value = answers.get(field.id());
    if (value == null || Field.isBlank(value)) {
      // Only the journal shows whether a document is attached, so the engine checks that.
      if (isExcusedBy(answers) || isDocument() || !isAsked()) {
        return Optional.empty();
      }
      return rule.map(
          r ->
              Reason.of(r, field.id(), "“" + field.label() + "” has no answer.")
                  .withRemedy(
                      field
                          .none()
                          .map(none -> "Enter an answer, or select “" + none + "”.")
                          .orElse("Enter an answer. If there is nothing to report, say so.")));
    }
    return field.validate(value).or(() -> checkAllowedAnswer(value.open()));
  }

  /** Whether the answer is not the required one, under a rule that does not always refuse. */
  public boolean isDeparture(Map<String, Value> answers) {
    Value value = answers.get(field.id());
    return value != null
        && !Field.isBlank(value)
        && field.validate(value).isEmpty()
        && checkAllowedAnswer(value.open()).isPresent()
        && rule.filter(r -> r.level() != Enforcement.REFUSE).isPresent();
  }

  /** Returns what is said of an answer that is not the required one, if its rule only warns. */
  public Optional<Reason> warning(Map<String, Value> answers) {
    return onlyWarns() && isDeparture(answers) ? validate(answers) : Optional.empty();
  }

  private boolean onlyWarns() {
    return rule.filter(r -> r.level().compareTo(Enforcement.WARN) >= 0).isPresent();
  }

  /** Whether the question that may be answered in place of this one has an answer. */
  public boolean isExcusedBy(Map<String, Value> answers) {
    return unlessAnswered.map(answers::get).filter(value -> !Field.isBlank(value)).isPresent();
  }

  /**
   * Validates the answer and also checks that it has one entry for each entry of the related fact.
   */
  public Optional<Reason> validate(Map<String, Value> answers, Facts facts) {
    return validate(answers)
        .or(
            () ->
                entries(facts)
                    .filter(
                        number ->
                            givenEntryCount(answers)
                                .filter(givenCount -> !givenCount.equals(number))
                                .isPresent())
                    .map(
                        number ->
                            entryCountMismatch(number, givenEntryCount(answers).orElseThrow())));
  }

  private Optional<Integer> givenEntryCount(Map<String, Value> answers) {
    return Optional.ofNullable(answers.get(field.id()))
        .map(Value::open)
        .filter(Value.Rows.class::isInstance)
        .map(value -> ((Value.Rows) value).rows().size());
  }

  private Reason entryCountMismatch(int number, int given) {
    return Reason.input(
            field.id(),
            "“"
                + field.label()
                + "” needs one entry for each of “"
                + each.map(Field::label).orElse("")
                + "”: there are "
                + number
                + ", and you entered "
                + given
                + ".")
        .withRemedy("Enter them in the same order. If there is nothing to report for one, say so.");
  }

  private Optional<Reason> checkAllowedAnswer(Value value) {
    return mustBe.isEmpty() || mustBe.contains(code(value))
        ? Optional.empty()
        : rule.map(
            r ->
                Reason.of(
                        r,
                        field.id(),
                        "“"
                            + field.label()
                            + "” "
                            + describeAnswer(value)
                            + (onlyWarns() ? "The rule that warns of this reads: " : "")
                            + r.text())
                    .withRemedy("Change your answer once this requirement is met."));
  }

  /**
   * Describes the answer without personal data, because a reason may be stored permanently as a
   * flag.
   */
  private String describeAnswer(Value value) {
    return field.personal()
        ? "does not meet the requirement. "
        : "has the answer " + field.labelOf(code(value)) + ". ";
  }

  private static String code(Value value) {
    if (value instanceof Value.YesNo yesNo) {
      return yesNo.yes() ? "yes" : "no";
    }
    if (value instanceof Value.Choice choice) {
      return choice.option();
    }
    return value.displayText();
  }

  /** Returns a copy that need not be answered, with a hint that says why. */
  public PathwayQuestion optional(String hint) {
    return with(field.withHint(hint), Optional.empty(), replacedBy);
  }

  private PathwayQuestion with(Field field, Optional<Rule> rule, Optional<Replacement> replacedBy) {
    return new PathwayQuestion(
        field,
        rule,
        onlyFor,
        onlyWhen,
        mustBe,
        each,
        unlessAnswered,
        prefill,
        newlyRequired,
        document,
        replacedBy);
  }
}
