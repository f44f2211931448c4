package org.candour.application.meetings.minutes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.meetings.business.BusinessView;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.body.Attendee;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.QuorumRecord;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.KnownEntry;

/**
 * Who was there for each item that the reader can see. An item has a time only once it has an
 * outcome or a motion.
 *
 * @param taken those items, in the order in which the meeting took them
 */
record ItemAttendance(MinutesGenerator of, List<Taken> taken) {
  /**
   * An item, with everyone who was at the meeting at the time, including any who withdrew from it.
   */
  record Taken(String item, String number, Instant at, List<PersonId> present) {}

  static ItemAttendance of(
      MinutesGenerator minutes, AgendaOrder order, BusinessView business, List<MinutedCase> cases) {
    Map<String, KnownEntry> entries = new HashMap<>();
    business
        .agenda()
        .forEach(
            item ->
                QuorumRecord.takingOf(item.item())
                    .ifPresent(entry -> entries.put(item.item().id(), entry)));
    cases.forEach(
        minuted ->
            minutes
                .bodyFile()
                .conclusion(minuted.item().item())
                .ifPresent(entry -> entries.put(minuted.item().item(), entry)));
    QuorumRecord record = new QuorumRecord(minutes.bodyFile(), minutes.meeting());
    List<Taken> taken = new ArrayList<>();
    for (AgendaOrder.Position position : order.positions()) {
      Optional.ofNullable(entries.get(position.item()))
          .map(KnownEntry::latest)
          .filter(at -> !at.isBefore(minutes.meeting().startsAt().start()))
          .ifPresent(
              at ->
                  taken.add(
                      new Taken(position.item(), position.number(), at, record.presentAt(at))));
    }
    taken.sort(Comparator.comparing(Taken::at));
    return new ItemAttendance(minutes, taken);
  }

  private boolean isStated() {
    return !of.layout().isBefore(MinutesLayout.GUEST_CHAIRS);
  }

  /** Returns words such as "left after item 1"; none for someone who was there throughout. */
  List<String> marks(PersonId person) {
    if (!isStated()) {
      return List.of();
    }
    boolean left =
        of.meeting().left().stream().anyMatch(attendee -> attendee.person().equals(person));
    List<Boolean> there = taken.stream().map(item -> item.present().contains(person)).toList();
    QuorumRecord record = new QuorumRecord(of.bodyFile(), of.meeting());
    int first = (int) taken.stream().takeWhile(item -> !record.hadCome(person, item.at())).count();
    int last = there.lastIndexOf(true);
    List<String> marks = new ArrayList<>();
    if (first > 0) {
      marks.add("joined after item " + taken.get(first - 1).number());
    }
    for (int i = first; i < (left ? last : taken.size()); i++) {
      if (!there.get(i)) {
        marks.add("away for item " + taken.get(i).number());
      }
    }
    if (left && last >= 0) {
      marks.add("left after item " + taken.get(last).number());
    } else if (left) {
      marks.add(
          first < taken.size() ? "left before item " + taken.get(first).number() : "left early");
    }
    return marks;
  }

  /**
   * Names those who took part in an item. Empty if no one missed any item, because the attendance
   * then says it all.
   *
   * @param withdrew those who declared an interest in it
   */
  Optional<Passage.Labelled.Row> row(String item, Set<PersonId> withdrew) {
    List<PersonId> everyone = of.attended().stream().map(Attendee::person).toList();
    if (!isStated() || taken.stream().allMatch(each -> each.present().containsAll(everyone))) {
      return Optional.empty();
    }
    return taken.stream()
        .filter(each -> each.item().equals(item))
        .findFirst()
        .map(
            found ->
                found.present().stream()
                    .filter(person -> !withdrew.contains(person))
                    .map(of::name)
                    .sorted(NameComparator.UK)
                    .toList())
        .filter(names -> !names.isEmpty())
        .map(
            names ->
                Passage.Labelled.Row.named(
                    "Present for this item", new Passage.Words(Sentence.and(names))));
  }
}
