package org.candour.web.cases.referral;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectStorage;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.FactsAnswered;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.links.CaseLinkControls;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateWarnings;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * A referral form for one review type: the framework's questions, the submitted answers and the
 * resulting command.
 *
 * @param user empty on the public form
 */
record ReferralForm(
    ReviewType type,
    Framework framework,
    Optional<Caller> user,
    FormData formData,
    Optional<CaseView> into) {
  ReferralForm(ReviewType type, Caller caller, FormData formData, Optional<CaseView> into) {
    this(type, caller.framework(), Optional.of(caller), formData, into);
  }

  /** Creates a user's form without answers, or responds 404 if no case can have that type. */
  static ReferralForm blank(String typeId, Caller caller, Optional<CaseView> into) {
    ReviewType type = caller.framework().reviews().get(typeId);
    if (type == null || type.isMatter()) {
      throw new NotFoundException();
    }
    return new ReferralForm(type, caller, FormData.empty(), into);
  }

  /** Creates the form for a person without an account. */
  static ReferralForm forPublic(ReviewType type, Framework framework, FormData formData) {
    return new ReferralForm(type, framework, Optional.empty(), formData, Optional.empty());
  }

  Caller caller() {
    return user.orElseThrow();
  }

  /** Checks the whole of a referral. */
  List<FieldError> allErrors(Instant now) {
    List<FieldError> errors = new ArrayList<>(errors());
    if (user.isPresent()) {
      errors.addAll(CommandOptionFields.validate(formData));
      errors.addAll(CaseLinkControls.errorsInReferral(formData));
    }
    family().ifPresent(family -> errors.addAll(family.errors(LondonTime.dayOf(now))));
    subjects().ifPresent(subjects -> errors.addAll(subjects.errors(now)));
    return errors;
  }

  /**
   * Redirects to the case, with a banner that also gives any earlier national date of its newest
   * review.
   */
  static Response confirmation(CaseView view, FlashMessage message) {
    String url = CaseHeader.url(view);
    return view.assessment().reviews().stream()
        .reduce((earlier, later) -> later)
        .flatMap(view::nationalDeadline)
        .map(national -> PageResponses.redirectTo(url + "?done=" + message.codeWith(national)))
        .orElseGet(() -> PageResponses.redirectTo(url, message));
  }

  /** Returns what the policy warns of in these answers, which does not stop the referral. */
  List<String> cautions() {
    return type.referral()
        .adviceFor(subjects().map(ReferralSubjectsForm::facts).orElseGet(this::allFacts));
  }

  ReferralForm with(FormData answers) {
    return new ReferralForm(type, framework, user, answers, into);
  }

  /** Returns the questions that neither a case detail nor the family answers. */
  List<PathwayQuestion> ownQuestions() {
    return askedQuestions().stream()
        .filter(asked -> !isFamilyQuestion(asked) && !isFact(asked))
        .toList();
  }

  /** Returns the question of its own that says whether the first subject died. */
  Optional<PathwayQuestion> deathQuestion() {
    return ownQuestions().stream()
        .filter(asked -> family().isPresent() && asked.field().meaning() == Meaning.SUBJECT_DIED)
        .findFirst();
  }

  /** The form shows conditional questions before it knows whether they apply. */
  List<PathwayQuestion> inapplicable() {
    List<PathwayQuestion> applicable = questions();
    return ownQuestions().stream().filter(asked -> !applicable.contains(asked)).toList();
  }

  /** Returns what the referral would ask for, if its case did not already have the answers. */
  List<AnswerLine> knownLines() {
    Set<String> asked = new HashSet<>(type.referral().facts());
    type.referral().askedQuestions().stream()
        .filter(this::isAnsweredByCase)
        .forEach(question -> asked.add(question.field().id()));
    return AnswerLine.of(
        framework.facts().values().stream()
            .filter(fact -> asked.contains(fact.id()) && isKnown(fact))
            .toList(),
        knownFacts().values());
  }

  /** Returns the family part, which a new case has if its referral identifies a person. */
  Optional<ReferralFamilyForm> family() {
    return into.isEmpty()
            && type.referral().facts().stream()
                .map(framework.meanings()::of)
                .anyMatch(Meaning::identifiesSubject)
        ? Optional.of(new ReferralFamilyForm(framework, type, formData))
        : Optional.empty();
  }

  Optional<ReferralSubjectsForm> subjects() {
    return family().map(family -> new ReferralSubjectsForm(family, type, allFacts()));
  }

  /** Returns the framework's own question about the family, if the family part answers it. */
  Optional<PathwayQuestion> familyQuestion() {
    return questions().stream().filter(this::isFamilyQuestion).findFirst();
  }

  private boolean isFamilyQuestion(PathwayQuestion question) {
    return family().isPresent() && ReferralFamilyForm.canAnswer(question.field());
  }

  /** Whether the question is also one of the case details, where it is asked instead. */
  private boolean isFact(PathwayQuestion question) {
    return (type.referral().facts().contains(question.field().id()) || isAnsweredByCase(question))
        && !isFamilyQuestion(question);
  }

  /** An answer that this question would refuse is asked for again. */
  private boolean isAnsweredByCase(PathwayQuestion question) {
    String id = question.field().id();
    return framework.facts().containsKey(id)
        && isKnown(question.field())
        && question.validate(Map.of(id, knownFacts().of(id).open())).isEmpty();
  }

  /** Returns the answers to the referral's questions, wherever on the form they were given. */
  private FormAnswers questionAnswers() {
    List<PathwayQuestion> questions = questions();
    List<FormAnswers> parts = new ArrayList<>();
    questions.stream().filter(this::isFact).map(this::answerFromFact).forEach(parts::add);
    parts.add(
        FormAnswers.allowingWarnings(
            questions.stream()
                .filter(question -> !isFamilyQuestion(question) && !isFact(question))
                .toList(),
            formData));
    familyQuestion().ifPresent(asked -> parts.add(family().orElseThrow().answer(asked)));
    Map<String, Value> values = new LinkedHashMap<>();
    parts.forEach(part -> values.putAll(part.values()));
    return new FormAnswers(values, parts.stream().flatMap(part -> part.errors().stream()).toList());
  }

  private FormAnswers answerFromFact(PathwayQuestion question) {
    String id = question.field().id();
    Map<String, Value> answer =
        allFacts().recordedValue(id).map(value -> Map.of(id, value.open())).orElse(Map.of());
    return new FormAnswers(
        answer,
        question
            .validate(answer)
            .filter(reason -> !isInvalid(id) && question.warning(answer).isEmpty())
            .stream()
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

  Question factQuestion(Field field, List<FieldError> errors) {
    Field labelled = into.map(view -> new SubjectStorage(view).labelled(field)).orElse(field);
    Field fact =
        knownFacts()
            .recordedValue(field.id())
            .filter(known -> !(known.open() instanceof Value.NotKnown))
            .map(
                known ->
                    labelled.withHint(
                        "The case says “"
                            + field.displayText(known)
                            + "”, which rules out this type of review. Your answer will change the case."))
            .orElse(labelled);
    String name = FormAnswers.FACT + fact.id();
    if (decidesEligibility(fact)) {
      return Question.of(name, fact, Optional.empty(), false, formData, errors).asRequired();
    }
    Optional<PathwayQuestion> asked =
        type.referral().askedQuestions().stream()
            .filter(question -> question.field().id().equals(fact.id()))
            .findFirst();
    return Question.of(
        name,
        fact,
        asked.flatMap(PathwayQuestion::rule),
        asked.map(question -> question.mustBe().isEmpty()).orElse(true),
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

  Question question(PathwayQuestion question, Field shown, List<FieldError> errors) {
    return Question.of(
        FormAnswers.ANSWER + question.field().id(),
        shown,
        question.rule(),
        question.rule().isPresent() && question.mustBe().isEmpty(),
        formData,
        errors);
  }

  /** Returns the facts to ask for, in framework order. Those that the case has are left out. */
  List<Field> fields() {
    return referralFacts()
        .filter(fact -> !isKnown(fact))
        .filter(fact -> fact.meaning() != Meaning.SUBJECT_DEATH || !isKnownToBeAlive())
        .toList();
  }

  /** Whether the policy says that a question must be answered. */
  boolean requires(Field field) {
    return type.referral().askedQuestions().stream()
        .anyMatch(asked -> asked.field().id().equals(field.id()) && asked.rule().isPresent());
  }

  private boolean isKnownToBeAlive() {
    return framework
        .factMeaning(Meaning.SUBJECT_DIED)
        .filter(died -> isKnown(died) && !died.yesAnswers().isEmpty())
        .filter(died -> !died.yesAnswers().contains(knownFacts().of(died.id()).open()))
        .isPresent();
  }

  DateWarnings dateWarnings() {
    return new DateWarnings(
        FormAnswers.FACT, framework, allFacts(), facts().values().keySet(), formData);
  }

  Facts allFacts() {
    Map<String, Value> all = new HashMap<>(knownFacts().values());
    all.putAll(FactsAnswered.byReferral(type, framework));
    all.putAll(facts().values());
    return new Facts(all).meaning(framework.meanings());
  }

  /** A user can still send a fact that an earlier version of the policy asked for. */
  private Stream<Field> referralFacts() {
    return framework.facts().values().stream()
        .filter(
            f ->
                type.referral().facts().contains(f.id())
                    || (user.isPresent() && !formData.text(FormAnswers.FACT + f.id()).isEmpty()));
  }

  private Facts knownFacts() {
    return into.map(v -> v.assessment().facts()).orElse(Facts.none());
  }

  /** A fact is asked for again if the case's answer rules this type of review out. */
  private boolean isKnown(Field field) {
    return !(decidesEligibility(field)
            && type.excludes(knownFacts().with(FactsAnswered.byReferral(type, framework))))
        && knownFacts()
            .recordedValue(field.id())
            .filter(v -> !(v.open() instanceof Value.NotKnown))
            .isPresent();
  }

  ReferrerForm referrer() {
    return new ReferrerForm(framework, type, user, formData);
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>(referrer().errors());

    errors.addAll(facts().errors());
    errors.addAll(missingFacts());
    errors.addAll(dateWarnings().errors());
    errors.addAll(questionAnswers().errors());
    return errors;
  }

  boolean isAboutUnbornBaby() {
    return family().filter(ReferralFamilyForm::isSubjectUnborn).isPresent();
  }

  /** A due date is typed in place of the date of birth, and is recorded with the family. */
  private FormAnswers facts() {
    FormAnswers typed = FormAnswers.read(FormAnswers.FACT, fields(), formData);
    if (!isAboutUnbornBaby()) {
      return typed;
    }
    Map<String, Value> values = new LinkedHashMap<>(typed.values());
    fields().stream()
        .filter(fact -> fact.meaning() == Meaning.SUBJECT_BIRTH)
        .forEach(fact -> values.put(fact.id(), new Value.NotKnown()));
    return new FormAnswers(values, typed.errors());
  }

  private List<PathwayQuestion> questions() {
    Facts facts = allFacts();
    return askedQuestions().stream().filter(question -> question.applies("", facts)).toList();
  }

  private List<PathwayQuestion> askedQuestions() {
    List<PathwayQuestion> all = type.referral().askedQuestions();
    return into.map(view -> view.referrals().stillToAsk(all)).orElse(all);
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError atControl(Reason reason) {
    String field = reason.field().orElse("");
    boolean asked =
        type.referral().askedQuestions().stream()
            .anyMatch(question -> question.field().id().equals(field) && !isFact(question));
    if (asked) {
      return FieldError.of(reason, FormAnswers.ANSWER + field);
    }
    String control = type.referral().facts().contains(field) ? factControl(field) : ownField(field);
    return FieldError.of(reason, control);
  }

  private static String ownField(String field) {
    return switch (field) {
      case "agency", "file", "why", "happened" -> field;
      default -> Referrer.field(field).map(Field::id).orElse("");
    };
  }

  private Map<String, Value> allAnswers() {
    Map<String, Value> answers = new LinkedHashMap<>(questionAnswers().values());
    answers.putAll(referrer().details());
    return answers;
  }

  /** Builds the command that opens the review in an existing case. */
  ReviewCommand.OpenReview openReviewCommand() {
    return new ReviewCommand.OpenReview(
        type.id(),
        referrer().agency(),
        facts().values(),
        allAnswers(),
        new EarlierReviews(this).replaced());
  }

  ReferralCommand.Refer command() {
    return new ReferralCommand.Refer(
        type.id(),
        referrer().agency(),
        facts().values(),
        allAnswers(),
        family()
            .flatMap(ReferralFamilyForm::family)
            .map(family -> family.withSubjects(subjects().orElseThrow().subjects())));
  }
}
