package org.candour.wording;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.criteria.Value;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.ReviewStanding;
import org.candour.form.Ask;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Stamp;
import org.candour.pathway.Step;
import org.candour.quorum.vote.Vote;
import org.candour.tenancy.PersonId;

/**
 * Describes a case's entries in its framework's terms.
 *
 * @param frameworks all versions, since each entry is described by the version it was validated
 *     against
 * @param history all visible entries, since later ones correct earlier ones
 * @param people maps a person to the name shown to this reader
 */
public record CaseEntryWords(
    Framework framework,
    Assessment assessment,
    History frameworks,
    List<Entry> history,
    Function<PersonId, String> people) {

  /** Describes an entry in full. */
  public EntryWords of(Entry entry) {
    Stamp stamp = entry.stamp();
    EntryText text = text(entry);
    String capacity = stamp.by().capacity();
    String name = people.apply(stamp.by().person());
    return new EntryWords(
        entry,
        text.title(),
        text.says(),
        name.equalsIgnoreCase(capacity)
            ? capacity
            : name + (capacity.isEmpty() ? "" : ", " + capacity),
        answers(entry),
        new CorrectedEntry(entry, history).words(framework));
  }

  private CaseEntryKinds kinds() {
    return new CaseEntryKinds(framework, assessment, Optional.empty(), people);
  }

  private EntryText text(Entry entry) {
    return new CaseEntryKinds(framework, assessment, judged(entry), people).text(entry.what());
  }

  private Optional<Framework> judged(Entry entry) {
    return frameworks.version(entry.stamp().framework());
  }

  /** Returns an entry's title. */
  public String title(Entry entry) {
    return text(entry).title();
  }

  /** Returns a step's name. */
  public String step(String review, String step) {
    return kinds().step(review, step);
  }

  /** Returns the label of a step's option, outcome or answer. */
  public String choice(String review, String step, String id) {
    return kinds().choice(review, step, id);
  }

  /** Summarises votes, such as "5 for, 1 against, 0 abstained". */
  public static String votes(List<Vote> votes) {
    return CaseEntryKinds.counted(votes);
  }

  /** Formats a case fact. Some facts answer a question asked only in one of the case's reviews. */
  public AnswerWords fact(String id, Value value) {
    return framework
        .field(id)
        .or(() -> asked().filter(field -> field.id().equals(id)).findFirst())
        .map(field -> AnswerWords.of(field, value))
        .orElseGet(() -> new AnswerWords(id, value.words()));
  }

  /** Returns the questions of the framework versions that the case's reviews use. */
  private Stream<Field> asked() {
    return assessment.all().stream().flatMap(review -> review.type().questions());
  }

  private List<AnswerWords> answers(Entry entry) {
    Map<String, Value> said = entry.what().answers();
    return fields(entry).stream()
        .map(field -> AnswerWords.of(field, said.getOrDefault(field.id(), new Value.Nil())))
        .toList();
  }

  /** Returns the fields that an entry answers, in the order they were asked. */
  public List<Field> fields(Entry entry) {
    Map<String, Value> said = entry.what().answers();
    List<Field> fields = new ArrayList<>();
    asked(entry).stream()
        .map(Ask::field)
        .filter(f -> said.containsKey(f.id()))
        .filter(f -> fields.stream().noneMatch(known -> known.id().equals(f.id())))
        .forEach(fields::add);
    framework.facts().values().stream()
        .filter(f -> said.containsKey(f.id()))
        .filter(f -> fields.stream().noneMatch(known -> known.id().equals(f.id())))
        .forEach(fields::add);
    said.keySet().stream()
        // the withdrawal marker is not an answer
        .filter(id -> !id.equals(Happening.Corrected.WITHDRAWN))
        .filter(id -> fields.stream().noneMatch(f -> f.id().equals(id)))
        .sorted()
        .map(CaseEntryWords::reason)
        .forEach(fields::add);
    return fields;
  }

  /** Creates a field for a built-in answer, such as a reason, that no framework defines. */
  private static Field reason(String id) {
    return new Field(
        id,
        switch (id) {
          case "why", "reason" -> "Reason";
          case Happening.ScrutinyNoted.TEXT -> "In their words";
          case Happening.Corrected.HAPPENED -> "It happened";
          case Happening.ValuesErased.DRAFTS -> "Drafts erased";
          default -> FrameworkNames.own(id);
        },
        Optional.empty(),
        FieldKind.NARRATIVE,
        List.of(),
        true);
  }

  /**
   * Returns the entry's questions. Referral questions apply only to referrals and corrections,
   * because their ids may clash with a reason given elsewhere.
   */
  private List<Ask> asked(Entry entry) {
    String step = text(entry).step();
    boolean referral =
        entry.what() instanceof Happening.ReviewOpened
            || entry.what() instanceof Happening.Corrected;
    return step.isEmpty() && !referral ? List.of() : asked(step, judged(entry));
  }

  private List<Ask> asked(String step, Optional<Framework> judged) {
    List<Ask> asks = new ArrayList<>();
    assessment.all().stream()
        .map(ReviewStanding::type)
        .flatMap(
            type ->
                Stream.concat(
                    judged.flatMap(its -> its.pathway(type.id())).stream(), Stream.of(type)))
        .forEach(
            type -> {
              type.step(step).map(Step::asks).ifPresent(asks::addAll);
              if (step.isEmpty()) {
                asks.addAll(type.referral().asks());
              }
            });
    return asks;
  }
}
