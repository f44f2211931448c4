package org.candour.application.cases.referral;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.cases.family.SubjectStorage;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.rule.Sentence;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.SubjectFields;
import org.candour.engine.text.FormattedAnswer;

/**
 * What a referrer sent.
 *
 * @param framework the version of the policy whose form they filled in
 */
public record SentReferral(
    ReferralCommand.Refer referral, Framework framework, List<FileView> files) {
  /** The answers under one heading. */
  public record Part(String title, List<FormattedAnswer> answers) {}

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
    return new SubjectFields(framework)
        .ofReferral(
            new Facts(referral.facts()).meaning(framework.meanings()), relatives(), subjects());
  }

  /** Returns every answer, in the order of the form. */
  public List<Part> parts() {
    Map<String, Value> answers = new HashMap<>(referral.answers());
    List<FormattedAnswer> referrer = new ArrayList<>();
    referrer.add(
        new FormattedAnswer(
            "Agency", Referrer.agencyName(framework.register(), referral.agency())));
    referrer.addAll(take(Referrer.FIELDS, answers));
    // A question that is also a case detail was asked once.
    answers.entrySet().removeAll(referral.facts().entrySet());
    List<Field> questions =
        framework.pathway(referral.type()).stream()
            .flatMap(type -> type.referral().questions().stream())
            .map(PathwayQuestion::field)
            .toList();

    List<Part> parts = new ArrayList<>();
    parts.add(new Part("Referrer", referrer));
    parts.add(part("Case details", framework.facts().values(), referral.facts()));
    parts.add(part("The referral", questions, answers));
    referral
        .family()
        .ifPresent(
            family ->
                parts.add(
                    part("More about the person", FamilyFields.ofSubject(), family.subject())));
    for (int index = 0; index < relatives().size(); index++) {
      parts.add(relative(index));
    }
    return parts.stream().filter(part -> !part.answers().isEmpty()).toList();
  }

  private List<Option> people() {
    return IntStream.rangeClosed(0, relatives().size())
        .mapToObj(
            position ->
                new Option(
                    SubjectStorage.referredId(position),
                    position == 0 ? "The person referred" : "Person " + position))
        .toList();
  }

  private Part relative(int index) {
    String title = "Person " + (index + 1);
    Part details = part(title, FamilyFields.ofRelative(people()), relatives().get(index));
    Map<String, Value> facts = subjects().get(index);
    if (facts == null) {
      return details;
    }
    List<FormattedAnswer> answers = new ArrayList<>(details.answers());
    answers.addAll(part(title, framework.facts().values(), facts).answers());
    return new Part(title + ", also a subject", answers);
  }

  private static Part part(String title, Collection<Field> fields, Map<String, Value> values) {
    Map<String, Value> remaining = new TreeMap<>(values);
    List<FormattedAnswer> answers = take(fields, remaining);
    remaining.forEach(
        (id, value) -> answers.add(new FormattedAnswer(Sentence.ofId(id), value.displayText())));
    return new Part(title, answers);
  }

  /** Formats the answers to these fields, and removes them from the map. */
  private static List<FormattedAnswer> take(Collection<Field> fields, Map<String, Value> values) {
    List<FormattedAnswer> answers = new ArrayList<>();
    for (Field field : fields) {
      Value value = values.remove(field.id());
      if (value != null) {
        answers.add(new FormattedAnswer(field.label(), inFull(field, value)));
      }
    }
    return answers;
  }

  /** A chronology would otherwise be given only as its number of events. */
  private static String inFull(Field field, Value value) {
    return value instanceof Value.Rows table
        ? table.rows().stream().map(field::displayText).collect(Collectors.joining("\n"))
        : field.displayText(value);
  }
}
