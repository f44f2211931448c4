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
 * Says the entries of a case in the words of its framework.
 *
 * @param frameworks every version, since an entry is said by the one that judged it
 * @param history all entries that are shown, since later ones correct earlier ones
 * @param people what somebody is called where this is read
 */
public record CaseEntryWords(
    Framework framework,
    Assessment assessment,
    History frameworks,
    List<Entry> history,
    Function<PersonId, String> people) {

  /** The whole entry. */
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

  /** What the entry says happened. */
  public String title(Entry entry) {
    return text(entry).title();
  }

  /** What a step of a review is called. */
  public String step(String review, String step) {
    return kinds().step(review, step);
  }

  /** What an option, outcome or answer of a step is called. */
  public String choice(String review, String step, String id) {
    return kinds().choice(review, step, id);
  }

  /** How votes came out: "5 for, 1 against, 0 abstained". */
  public static String votes(List<Vote> votes) {
    return CaseEntryKinds.counted(votes);
  }

  /** A fact of the case: some are answers to a question that only a review of it asks. */
  public AnswerWords fact(String id, Value value) {
    return framework
        .field(id)
        .or(() -> asked().filter(field -> field.id().equals(id)).findFirst())
        .map(field -> AnswerWords.of(field, value))
        .orElseGet(() -> new AnswerWords(id, value.words()));
  }

  /** By the versions that its reviews go by. */
  private Stream<Field> asked() {
    return assessment.all().stream().flatMap(review -> review.type().questions());
  }

  private List<AnswerWords> answers(Entry entry) {
    Map<String, Value> said = entry.what().answers();
    return fields(entry).stream()
        .map(field -> AnswerWords.of(field, said.getOrDefault(field.id(), new Value.Nil())))
        .toList();
  }

  /** The questions that an entry answers, in the order they were asked. */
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
        // what an entry says itself is no answer
        .filter(id -> !id.equals(Happening.Corrected.WITHDRAWN))
        .filter(id -> fields.stream().noneMatch(f -> f.id().equals(id)))
        .sorted()
        .map(CaseEntryWords::reason)
        .forEach(fields::add);
    return fields;
  }

  /** The reason for an act is an answer that no framework has to ask for. */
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

  /** What is asked on a referral may be called as a reason is that somebody gives elsewhere. */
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
