package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.rule.Sentence;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;

/** The answers of a public referral, in the order of its form, each with whose it is. */
final class ReferralSections {
  private static final String WHERE = "the referral";

  final List<RecordSection> sections = new ArrayList<>();
  final List<RecordedPerson> people = new ArrayList<>();
  final List<RecordedDetail> details = new ArrayList<>();

  ReferralSections(SentReferral sent) {
    ReferralCommand.Refer referral = sent.referral();
    Framework framework = sent.framework();
    RecordedPerson referrer =
        RecordedPerson.named(
            "referrer", Referrer.detail(referral.answers(), Referrer.NAME), "referrer");
    RecordedPerson subject =
        new RecordedPerson(
            "referred",
            CaseSubject.of(new Facts(referral.facts()).meaning(framework.meanings())),
            "person referred");
    people.addAll(List.of(subject, referrer));

    Map<String, Value> ofReferrer = new HashMap<>(referral.answers());
    ofReferrer.keySet().removeIf(id -> Referrer.field(id).isEmpty());
    Map<String, Value> answers = new HashMap<>(referral.answers());
    answers.keySet().removeAll(ofReferrer.keySet());
    answers.entrySet().removeAll(referral.facts().entrySet());
    ofReferrer.put(
        "agency", new Value.Choice(Referrer.agencyName(framework.register(), referral.agency())));
    addDetails("Referrer", Referrer.FIELDS, ofReferrer, referrer);
    add(
        "Case details",
        framework.facts().values(),
        referral.facts(),
        fact ->
            QuestionTopics.of(
                fact, Optional.of(subject).filter(own -> !fact.meaning().isShared()), true, WHERE)
                .stream());
    List<Field> questions =
        framework.pathway(referral.type()).stream()
            .flatMap(type -> type.referral().questions().stream())
            .map(PathwayQuestion::field)
            .toList();
    add(
        "The referral",
        questions,
        answers,
        question -> QuestionTopics.of(question, Optional.empty(), true, WHERE).stream());
    referral.family().ifPresent(family -> addFamily(family, subject, framework));
  }

  private void addFamily(
      ReferralCommand.ReferredFamily family, RecordedPerson subject, Framework framework) {
    addDetails("More about the person", FamilyFields.ofSubject(), family.subject(), subject);
    for (int index = 0; index < family.relatives().size(); index++) {
      Map<String, Value> values = family.relatives().get(index);
      String title = "Person " + (index + 1);
      String id = Family.relativeId(index + 1L);
      RecordedPerson person =
          new RecordedPerson(
              id, new FamilyMember(id, values).identity(), "family member listed as " + title);
      people.add(person);
      addDetails(title, FamilyFields.ofRelative(List.of()), values, person);
      add(
          title + ", also a subject",
          framework.facts().values(),
          family.subjects().getOrDefault(index, Map.of()),
          fact ->
              Stream.concat(
                  Stream.of(person.topic()),
                  QuestionTopics.of(fact, Optional.of(person), true, WHERE).stream()));
    }
  }

  private void addDetails(
      String title, List<Field> fields, Map<String, Value> values, RecordedPerson person) {
    add(
        title,
        fields,
        values,
        field ->
            QuestionTopics.isWarning(field)
                ? Stream.of(person.topic(), Topic.warning(person.id(), field.label(), title))
                : Stream.of(person.topic()));
  }

  private void add(
      String title,
      Collection<Field> asked,
      Map<String, Value> values,
      Function<Field, Stream<Topic>> topicsOf) {
    Map<String, Field> fields = new LinkedHashMap<>();
    asked.forEach(field -> fields.put(field.id(), field));
    values.keySet().stream()
        .sorted()
        .forEach(
            id ->
                fields.putIfAbsent(
                    id,
                    new Field(
                        id, Sentence.ofId(id), Optional.empty(), FieldKind.TEXT, List.of(), true)));
    List<RecordLine> lines = new ArrayList<>();
    for (Field field : fields.values()) {
      Value value = values.get(field.id());
      if (value != null) {
        List<Topic> topics = topicsOf.apply(field).toList();
        lines.add(RecordLine.of(field, value, topics));
        RecordedDetail.in(topics, field, value).forEach(details::add);
      }
    }
    if (!lines.isEmpty()) {
      sections.add(new RecordSection(title, false, "", List.of(), lines, List.of()));
    }
  }
}
