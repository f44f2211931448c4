package org.candour.web.cases.referral;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.request.Caller;
import org.candour.domain.body.Agency;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateWarnings;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormMerge;
import org.candour.web.common.form.LastEditor;
import org.candour.web.common.form.Question;

/**
 * A referral form for one review type: the framework's questions, the submitted answers and the
 * resulting command.
 */
record ReferralForm(ReviewType type, Caller caller, FormData formData, Optional<CaseView> into) {

  /** Creates the form of a referral that opens a new case. */
  static ReferralForm of(ReviewType type, Caller caller, FormData formData) {
    return new ReferralForm(type, caller, formData, Optional.empty());
  }

  ReferralPage page(String address, List<FieldError> errors) {
    return new ReferralPage(
        type.name(),
        into.map(CaseHeader::name).orElse(""),
        address + Urls.of(type.id()),
        address,
        ReasonView.of(type.referral().rule()),
        agencies(),
        FieldError.messageFor("agency", errors),
        AnswerLine.of(known(), knownFacts().values()),
        into.map(v -> CaseHeader.url(caller, v.reference()) + "/facts").orElse(""),
        fields().stream().map(f -> factQuestion(f, errors)).toList(),
        type.referral().questions().stream()
            .filter(a -> !isFamilyQuestion(a) && !isFact(a))
            .map(a -> question(a, errors))
            .toList(),
        answers(),
        formData.carried(),
        revision().shown(),
        dateWarnings().asked(),
        CommandOptionFields.of(formData, needsOverrideReason(errors), "", errors),
        ErrorSummary.of(errors),
        List.of(),
        family().stream()
            .map(family -> family.section(familyQuestion().map(a -> question(a, errors)), errors))
            .toList());
  }

  /** Returns the family part, which a new case has if its referral identifies a person. */
  Optional<ReferralFamilyForm> family() {
    return into.isEmpty() && type.referral().facts().stream().anyMatch(CaseSubject::identifies)
        ? Optional.of(new ReferralFamilyForm(caller.framework(), formData))
        : Optional.empty();
  }

  /** Returns the framework's own question about the family, if the family part answers it. */
  private Optional<PathwayQuestion> familyQuestion() {
    return questions().stream().filter(this::isFamilyQuestion).findFirst();
  }

  private boolean isFamilyQuestion(PathwayQuestion question) {
    return family().isPresent() && ReferralFamilyForm.canAnswer(question.field());
  }

  /** Whether the question is also one of the case details, where it is asked instead. */
  private boolean isFact(PathwayQuestion question) {
    return type.referral().facts().contains(question.field().id()) && !isFamilyQuestion(question);
  }

  /** Returns the answers to the referral's questions, wherever on the form they were given. */
  private FormAnswers questionAnswers() {
    List<PathwayQuestion> questions = questions();
    List<FormAnswers> parts = new ArrayList<>();
    questions.stream().filter(this::isFact).map(this::answerFromFact).forEach(parts::add);
    parts.add(
        FormAnswers.of(
            questions.stream().filter(a -> !isFamilyQuestion(a) && !isFact(a)).toList(), formData));
    familyQuestion().ifPresent(asked -> parts.add(family().orElseThrow().answer(asked)));
    Map<String, Value> values = new LinkedHashMap<>();
    parts.forEach(part -> values.putAll(part.values()));
    return new FormAnswers(values, parts.stream().flatMap(part -> part.errors().stream()).toList());
  }

  private FormAnswers answerFromFact(PathwayQuestion question) {
    String id = question.field().id();
    Map<String, Value> answer =
        allFacts().said(id).map(value -> Map.of(id, value.open())).orElse(Map.of());
    return new FormAnswers(
        answer,
        question.validate(answer).filter(reason -> !isInvalid(id)).stream()
            .map(reason -> FieldError.of(reason, factControl(id)))
            .toList());
  }

  private boolean isInvalid(String fact) {
    return !FieldError.messageFor(FormAnswers.FACT + fact, facts().errors()).isEmpty();
  }

  /** Returns the name of a fact's control; empty if the fact is known, and so has none. */
  private String factControl(String fact) {
    return fields().stream().anyMatch(f -> f.id().equals(fact)) ? FormAnswers.FACT + fact : "";
  }

  private Question factQuestion(Field fact, List<FieldError> errors) {
    String name = FormAnswers.FACT + fact.id();
    if (decidesEligibility(fact)) {
      return Question.of(name, fact, Optional.empty(), false, formData, errors).asRequired();
    }
    Optional<PathwayQuestion> asked =
        type.referral().questions().stream()
            .filter(a -> a.field().id().equals(fact.id()))
            .findFirst();
    return Question.of(
        name,
        fact,
        asked.flatMap(PathwayQuestion::rule),
        asked.map(a -> a.mustBe().isEmpty()).orElse(true),
        formData,
        errors);
  }

  /** Whether the referral is always refused while this fact is unknown. */
  private boolean decidesEligibility(Field fact) {
    return type.rule().level() == Enforcement.REFUSE
        && type.onlyWhen().stream().flatMap(ReferralForm::neededBy).anyMatch(fact.id()::equals);
  }

  /** Returns the facts that must be known for a condition to be met. */
  private static Stream<String> neededBy(Criterion condition) {
    if (condition instanceof Criterion.All) {
      return condition.subConditions().stream().flatMap(ReferralForm::neededBy);
    }
    Stream<Criterion> tests =
        condition instanceof Criterion.None
            ? condition.subConditions().stream()
            : Stream.of(condition);
    return tests.filter(Criterion.FactIs.class::isInstance).flatMap(Criterion::factIds);
  }

  private List<FieldError> missingFacts() {
    Facts facts = allFacts();
    return fields().stream()
        .filter(f -> decidesEligibility(f) && !isInvalid(f.id()))
        .filter(f -> facts.of(f.id()).open() instanceof Value.NotKnown)
        .map(
            f ->
                FieldError.input(
                    FormAnswers.FACT + f.id(),
                    "“" + f.label() + "” needs an answer for this type of review."))
        .toList();
  }

  private boolean needsOverrideReason(List<FieldError> errors) {
    return errors.stream().anyMatch(FieldError::overridable);
  }

  private Question question(PathwayQuestion question, List<FieldError> errors) {
    return Question.of(
        FormAnswers.ANSWER + question.field().id(),
        question.field(),
        question.rule(),
        question.rule().isPresent() && question.mustBe().isEmpty(),
        formData,
        errors);
  }

  /**
   * Returns the facts to ask for, in framework order. Known facts are omitted, unless another user
   * recorded them while this form was being filled in.
   */
  private List<Field> fields() {
    List<Field> written = revision().editedFields();
    return referralFacts().filter(f -> !isKnown(f) || written.contains(f)).toList();
  }

  private List<Field> known() {
    List<Field> asked = fields();
    return referralFacts().filter(f -> !asked.contains(f)).toList();
  }

  private FormMerge revision() {
    return new FormMerge(
        FormAnswers.FACT, referralFacts().toList(), knownFacts().values(), formData);
  }

  /**
   * Returns an error for each fact that was recorded while this form was open and conflicts with
   * its answer.
   */
  List<FieldError> concurrentEdits() {
    return into.map(view -> revision().conflicts(field -> new LastEditor(view).on(field.id())))
        .orElse(List.of());
  }

  private DateWarnings dateWarnings() {
    return new DateWarnings(
        FormAnswers.FACT, caller.framework(), allFacts(), facts().values().keySet(), formData);
  }

  Facts allFacts() {
    Map<String, Value> all = new HashMap<>(knownFacts().values());
    all.putAll(facts().values());
    return new Facts(all);
  }

  private Stream<Field> referralFacts() {
    return caller.framework().facts().values().stream()
        .filter(f -> type.referral().facts().contains(f.id()));
  }

  private Facts knownFacts() {
    return into.map(v -> v.assessment().facts()).orElse(Facts.none());
  }

  private boolean isKnown(Field field) {
    return knownFacts()
        .said(field.id())
        .filter(v -> !(v.open() instanceof Value.NotKnown))
        .isPresent();
  }

  /**
   * Returns the agencies that the caller may refer for: their own, or any for the business unit.
   */
  private List<Question.Pick> agencies() {
    return caller.framework().agencies().values().stream()
        .filter(a -> caller.inBusinessUnit() || caller.agencies().contains(a.id()))
        .map(a -> new Question.Pick(a.id(), a.name(), a.id().equals(agency())))
        .toList();
  }

  private String agency() {
    String sent = formData.text("agency");
    List<String> own =
        caller.agencies().stream().filter(caller.framework().agencies()::containsKey).toList();
    return sent.isEmpty() && own.size() == 1 && !caller.inBusinessUnit() ? own.get(0) : sent;
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    if (!caller.framework().agencies().containsKey(agency())) {
      errors.add(FieldError.input("agency", "Select the agency making the referral"));
    }
    errors.addAll(concurrentEdits());
    errors.addAll(facts().errors());
    errors.addAll(missingFacts());
    errors.addAll(dateWarnings().errors());
    errors.addAll(questionAnswers().errors());
    errors.addAll(CommandOptionFields.validate(formData));
    return errors;
  }

  private FormAnswers facts() {
    return FormAnswers.read(FormAnswers.FACT, fields(), formData);
  }

  private List<PathwayQuestion> questions() {
    Facts facts = allFacts();
    return type.referral().questions().stream().filter(a -> a.applies("", facts)).toList();
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError errors(Reason reason) {
    String field = reason.field().orElse("");
    boolean asked =
        type.referral().questions().stream()
            .anyMatch(a -> a.field().id().equals(field) && !isFact(a));
    String control =
        asked
            ? FormAnswers.ANSWER + field
            : type.referral().facts().contains(field) ? factControl(field) : ownField(field);
    return FieldError.of(reason, control);
  }

  private static String ownField(String field) {
    return switch (field) {
      case "agency", "why" -> field;
      case "happened" -> "basis";
      default -> "";
    };
  }

  private List<AnswerLine> answers() {
    List<AnswerLine> lines = new ArrayList<>();
    Optional.ofNullable(caller.framework().agencies().get(agency()))
        .map(Agency::name)
        .ifPresent(n -> lines.add(new AnswerLine("Referred by", n)));
    lines.addAll(AnswerLine.of(fields(), facts().values()));
    lines.addAll(
        AnswerLine.of(
            questions().stream()
                .filter(a -> !isFact(a))
                .filter(a -> !isFamilyQuestion(a) || family().orElseThrow().relatives().isEmpty())
                .map(PathwayQuestion::field)
                .toList(),
            questionAnswers().values()));
    // The form shows conditional questions before it knows whether they apply.
    List<PathwayQuestion> applicable = questions();
    type.referral().questions().stream()
        .filter(a -> !applicable.contains(a) && !isFact(a))
        .filter(a -> !formData.text(FormAnswers.ANSWER + a.field().id()).isEmpty())
        .forEach(
            a ->
                lines.add(
                    new AnswerLine(
                        a.field().label(),
                        "Your answer will not be saved, because this question does not apply to this referral.")));
    if (formData.is("basis", "report")) {
      CommandOptionFields.options(formData)
          .happened()
          .ifPresent(w -> lines.add(new AnswerLine("Received", w.displayText())));
    }
    return lines;
  }

  /** Builds the command that opens the review in an existing case. */
  CaseCommand openReviewCommand() {
    return new ReviewCommand.OpenReview(
        type.id(), agency(), facts().values(), questionAnswers().values());
  }

  ReferralCommand.Refer command() {
    return new ReferralCommand.Refer(
        type.id(),
        agency(),
        facts().values(),
        questionAnswers().values(),
        family().flatMap(ReferralFamilyForm::family));
  }
}
