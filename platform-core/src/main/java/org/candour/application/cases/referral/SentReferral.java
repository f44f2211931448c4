package org.candour.application.cases.referral;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.referral.ReferralEvents;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SubjectFields;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.ReferredPerson;
import org.candour.engine.text.FormattedAnswer;

/**
 * What a referrer sent.
 *
 * @param framework the version of the policy whose form they filled in
 */
public record SentReferral(
    ReferralCommand.Refer referral,
    Framework framework,
    List<FileView> files,
    List<Field> askedOnAcceptance) {
  /** Follows a subject's name in the title of their part. */
  public static final String AS_SUBJECT = ", a subject of the referral";

  /** The details that say who a person is. */
  private static final Set<String> WHO =
      Set.of(
          FamilyFields.NAME,
          FamilyFields.RELATIONSHIP,
          FamilyFields.RELATED_TO,
          FamilyFields.SECOND_RELATIONSHIP,
          FamilyFields.SECOND_RELATED_TO,
          FamilyFields.BORN,
          FamilyFields.DIED_ON);

  public SentReferral(ReferralCommand.Refer referral, Framework framework, List<FileView> files) {
    this(referral, framework, files, List.of());
  }

  /** What a part is about. */
  public enum Topic {
    REFERRER,
    CASE,
    REFERRAL,
    SUBJECT,
    RELATIVE
  }

  /** An answer with its question. */
  public record Given(Field question, Value value) {
    public String text() {
      return question.fullText(value);
    }

    FormattedAnswer formatted() {
      return new FormattedAnswer(question.label(), text());
    }
  }

  /** The answers under one heading. */
  public record Part(String title, Topic topic, List<Given> given) {
    public List<FormattedAnswer> answers() {
      return given.stream().map(Given::formatted).toList();
    }
  }

  public List<Map<String, Value>> relatives() {
    return referral.family().map(ReferralCommand.ReferredFamily::relatives).orElse(List.of());
  }

  private Map<Integer, Map<String, Value>> subjects() {
    return referral.family().map(ReferralCommand.ReferredFamily::subjects).orElse(Map.of());
  }

  /** Returns the referrer's name, organisation and email address, on one line. */
  String sender() {
    Map<String, Value> answers = referral.answers();
    return String.join(
        ", ",
        Referrer.detail(answers, Referrer.NAME).orElse(""),
        Referrer.detail(answers, Referrer.ORGANISATION)
            .orElseGet(() -> Referrer.agencyName(framework.register(), referral.agency())),
        Referrer.detail(answers, Referrer.EMAIL).orElse(""));
  }

  /** Returns the facts, with those of every subject. */
  public Facts facts() {
    return ReferralEvents.facts(referral, framework);
  }

  /** Returns every answer under the numbered headings that notes and the API use. */
  public List<Part> parts() {
    List<Part> parts = general(referral.facts(), referral.answers(), questions());
    parts.add(
        new Part(
            "More about the person",
            Topic.SUBJECT,
            all(FamilyFields.ofSubject(), people().get(0).details())));
    for (int index = 0; index < relatives().size(); index++) {
      parts.add(relative(index));
    }
    return answered(parts);
  }

  /** Returns every answer as pages show them, with each person's under their name. */
  public List<Part> namedParts() {
    return namedParts(true);
  }

  /** The same for a paper, which travels, and so says only who each person is. */
  public List<Part> partsToCirculate() {
    return namedParts(false);
  }

  private List<Part> namedParts(boolean withDetails) {
    Map<String, Value> shared = new HashMap<>(referral.facts());
    Map<String, Value> own = new HashMap<>();
    for (Field fact : framework.facts().values()) {
      if (fact.meaning().needsFact()
          || subjects().values().stream().anyMatch(facts -> facts.containsKey(fact.id()))) {
        Optional.ofNullable(shared.remove(fact.id())).ifPresent(value -> own.put(fact.id(), value));
      }
    }
    Family family = family();
    List<Option> names =
        family.members().stream()
            .map(
                member ->
                    new Option(
                        member.id(),
                        member.name().orElseGet(() -> family.nameWithRelationship(member))))
            .toList();
    Map<String, Value> asked = new HashMap<>(referral.answers());
    asked.entrySet().removeAll(referral.facts().entrySet());
    SubjectFields fields = new SubjectFields(framework);
    List<Given> aboutFirst =
        subjects().isEmpty()
            ? List.of()
            : take(questions().stream().filter(field -> fields.isOwn(field.id())).toList(), asked);
    List<Field> questions = new ArrayList<>(questions());
    if (!withDetails) {
      questions.replaceAll(Field::withoutAddresses);
      Referrer.FIELDS.forEach(field -> asked.remove(field.id()));
    }
    List<Part> parts = general(shared, asked, questions);
    for (ReferredPerson person :
        people().stream().sorted(Comparator.comparing(each -> each.facts().isEmpty())).toList()) {
      boolean first = person.position() == 0;
      String title =
          names.get(person.position()).label() + (person.facts().isPresent() ? AS_SUBJECT : "");
      Map<String, Value> details = new HashMap<>(person.details());
      details.keySet().removeIf(id -> !withDetails && !WHO.contains(id));
      List<Given> answers =
          all(
              new FamilyMember("", person.details())
                  .labelled(first ? FamilyFields.ofSubject() : FamilyFields.ofRelative(names)),
              details);
      Map<String, Value> facts = new HashMap<>(first ? own : person.facts().orElse(Map.of()));
      facts.keySet().removeIf(id -> !withDetails && framework.meanings().of(id).locatesSubject());
      answers.addAll(first ? 0 : answers.size(), all(framework.facts().values(), facts));
      if (first) {
        answers.addAll(aboutFirst);
      }
      parts.add(
          new Part(title, person.facts().isPresent() ? Topic.SUBJECT : Topic.RELATIVE, answers));
    }
    return answered(parts);
  }

  /** Returns the answers that another type of review can take over, including the account. */
  public Map<String, Value> answersFor(ReviewType type) {
    List<Field> asked = type.referral().questions().stream().map(PathwayQuestion::field).toList();
    Map<String, Value> answers = new HashMap<>(referral.answers());
    for (FormattedAnswer account : answersMeaning(Meaning.ACCOUNT)) {
      asked.stream()
          .filter(field -> field.meaning() == Meaning.ACCOUNT)
          .forEach(field -> answers.putIfAbsent(field.id(), new Value.Text(account.answer())));
    }
    ReferralTransfer.retainValid(
        answers, Stream.concat(Referrer.FIELDS.stream(), asked.stream()).toList());
    return answers;
  }

  /** Returns the questions that a type of review requires in any case, and that it leaves open. */
  List<PathwayQuestion> unansweredIn(ReviewType type) {
    Map<String, Value> answers = answersToSameQuestions(type);
    ReferralTransfer.retainValid(
        answers, type.referral().questions().stream().map(PathwayQuestion::field).toList());
    answers.values().removeIf(Value.NotKnown.class::isInstance);
    return type.referral().askedQuestions().stream()
        .filter(asked -> asked.rule().isPresent() && !asked.isDocument())
        .filter(asked -> !asked.isAnswered(answers) && !asked.isExcusedBy(answers))
        .toList();
  }

  /** Returns who sent it, and its answer to each question of a type that asks the same. */
  Map<String, Value> answersToSameQuestions(ReviewType type) {
    Map<String, Value> answers = new HashMap<>(referral.answers());
    if (type.id().equals(referral.type())) {
      return answers;
    }
    ReferralTransfer.retainValid(answers, Referrer.FIELDS);
    for (PathwayQuestion asked : type.referral().questions()) {
      givenTo(own -> CaseReferral.asksTheSame(own, asked.field())).stream()
          .findFirst()
          .ifPresent(given -> answers.put(asked.field().id(), given.value()));
    }
    return answers;
  }

  /** Returns the answers that have this meaning. */
  public List<FormattedAnswer> answersMeaning(Meaning meaning) {
    return answersTo(field -> field.meaning() == meaning);
  }

  /** Returns what the referrer wrote in their own words, with present safety first. */
  public List<FormattedAnswer> narratives() {
    List<FormattedAnswer> answers = answersMeaning(Meaning.PRESENT_SAFETY);
    answers.addAll(
        answersTo(
            field ->
                field.kind() == FieldKind.NARRATIVE && field.meaning() != Meaning.PRESENT_SAFETY));
    return answers;
  }

  private List<FormattedAnswer> answersTo(Predicate<Field> wanted) {
    return givenTo(wanted).stream()
        .map(Given::formatted)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private List<Given> givenTo(Predicate<Field> wanted) {
    Map<String, Value> given = new HashMap<>(referral.facts());
    given.putAll(referral.answers());
    return take(
        Stream.concat(questions().stream(), framework.facts().values().stream())
            .filter(wanted)
            .toList(),
        given);
  }

  private List<Field> questions() {
    return Stream.concat(
            askedOnAcceptance.stream(),
            framework.pathway(referral.type()).stream()
                .flatMap(type -> type.referral().questions().stream())
                .map(PathwayQuestion::field))
        .toList();
  }

  private static List<Part> answered(List<Part> parts) {
    return parts.stream().filter(part -> !part.given().isEmpty()).toList();
  }

  private List<Part> general(
      Map<String, Value> facts, Map<String, Value> given, List<Field> questions) {
    Map<String, Value> answers = new HashMap<>(given);
    List<Given> referrer = new ArrayList<>();
    referrer.add(
        text("agency", "Agency", Referrer.agencyName(framework.register(), referral.agency())));
    referrer.addAll(take(Referrer.FIELDS, answers));
    // A question that is also a case detail was asked once.
    answers.entrySet().removeAll(referral.facts().entrySet());

    List<Part> parts = new ArrayList<>();
    parts.add(new Part("Referrer", Topic.REFERRER, referrer));
    parts.add(new Part("Case details", Topic.CASE, all(framework.facts().values(), facts)));
    parts.add(new Part("The referral", Topic.REFERRAL, all(questions, answers)));
    return parts;
  }

  /** Returns the person referred, then the others. */
  public List<ReferredPerson> people() {
    List<ReferredPerson> people = new ArrayList<>();
    people.add(
        new ReferredPerson(
            0,
            referral.family().map(ReferralCommand.ReferredFamily::subject).orElse(Map.of()),
            Optional.of(referral.facts())));
    for (int index = 0; index < relatives().size(); index++) {
      people.add(
          new ReferredPerson(
              index + 1, relatives().get(index), Optional.ofNullable(subjects().get(index))));
    }
    return people;
  }

  /** Returns the same people as a family of their own. */
  public Family family() {
    return ReferredPerson.asFamily(people(), framework);
  }

  /** Returns the answers of a referral that a case holds. Its files are the case's. */
  public static SentReferral of(CaseReferral held) {
    return new SentReferral(
        ReferralEvents.asSent(held), held.framework(), List.of(), held.askedOnAcceptance());
  }

  private Part relative(int index) {
    String title = "Person " + (index + 1);
    List<Given> answers =
        all(
            FamilyFields.ofRelative(ReferredPerson.options(relatives().size())),
            relatives().get(index));
    Map<String, Value> facts = subjects().get(index);
    if (facts == null) {
      return new Part(title, Topic.RELATIVE, answers);
    }
    answers.addAll(all(framework.facts().values(), facts));
    return new Part(title + ", also a subject", Topic.SUBJECT, answers);
  }

  /** Returns the answers to these fields, then any to a question that is no longer known. */
  private static List<Given> all(Collection<Field> fields, Map<String, Value> values) {
    Map<String, Value> remaining = new TreeMap<>(values);
    List<Given> answers = take(fields, remaining);
    remaining.forEach((id, value) -> answers.add(text(id, Sentence.ofId(id), value.displayText())));
    return answers;
  }

  private static Given text(String id, String label, String text) {
    return new Given(Field.ofPersonal(id, label, FieldKind.TEXT), new Value.Text(text));
  }

  /** Returns the answers to these fields, and removes them from the map. */
  private static List<Given> take(Collection<Field> fields, Map<String, Value> values) {
    List<Given> answers = new ArrayList<>();
    for (Field field : fields) {
      Value value = values.remove(field.id());
      if (value != null) {
        answers.add(new Given(field, value));
      }
    }
    return answers;
  }
}
