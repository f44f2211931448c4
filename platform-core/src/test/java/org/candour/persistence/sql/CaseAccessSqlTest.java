package org.candour.persistence.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CaseFilter;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueItem;
import org.candour.application.common.store.MeetingItemRow;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.PageOfCases;
import org.candour.application.common.store.PartyRow;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.StatementRecorder;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Case lists contain the cases that the caller can access")
class CaseAccessSqlTest {
  private static final String REVIEW = TestStore.due("r", TestStore.NOW).review().orElseThrow();
  private static final LocalDate TODAY = TestStore.ALL.day();

  private static String openCase(TestStore db, CaseAccessProjection projection) {
    String id = db.openCase(db.here());
    db.addSamAndPat(db.here());
    db.run(
        tx -> {
          tx.parties().replace(db.here(), id, asFullReaders(projection));
          tx.dueDates().replace(db.here(), id, List.of(TestStore.due("r", TestStore.NOW)));
        });
    return id;
  }

  private static CaseAccessProjection asFullReaders(CaseAccessProjection projection) {
    List<PartyRow> rows = new ArrayList<>(projection.parties());
    projection
        .parties()
        .forEach(
            row ->
                rows.add(
                    new PartyRow(
                        CaseAccessProjection.READS + REVIEW + ":" + row.party(), row.until())));
    return new CaseAccessProjection(rows, projection.excluded(), projection.waiting());
  }

  private static CaseAccessProjection party(String... codes) {
    return new CaseAccessProjection(
        List.of(codes).stream().map(c -> new PartyRow(c, Optional.empty())).toList(),
        Set.of(),
        Map.of());
  }

  private static CaseAccessProjection until(LocalDate day) {
    return new CaseAccessProjection(
        List.of(new PartyRow("person:sam", Optional.of(day))), Set.of(), Map.of());
  }

  private static CaseAccessProjection excluding(PersonId person) {
    return new CaseAccessProjection(
        List.of(new PartyRow("agency:police", Optional.empty())), Set.of(person), Map.of());
  }

  /**
   * Counts the cases and deadline rows in a user's lists, asserting that pages and totals agree.
   */
  private static long listed(TestStore db, AccessScope scope) {
    PageOfCases page = db.get(tx -> tx.cases().list(db.here(), scope, CaseFilter.all(), 1));
    assertEquals(page.rows().size(), page.total());
    int due =
        db.get(tx -> tx.dueDates().next(db.here(), scope, DueFilter.all(), 0, DueItem.PAGE)).size();
    long counted = db.get(tx -> tx.dueDates().count(db.here(), scope, DueFilter.all()));
    assertEquals(page.total(), due);
    assertEquals(page.total(), counted);
    DueFilter dueFilter = DueFilter.all().owedBy(Set.of("lead"));
    assertEquals(
        counted,
        db.get(tx -> tx.dueDates().next(db.here(), scope, dueFilter, 0, DueItem.PAGE)).size());
    assertEquals(counted, (long) db.get(tx -> tx.dueDates().count(db.here(), scope, dueFilter)));
    return page.total();
  }

  @Test
  void through_any_party_the_user_belongs_to(TestStore db) {
    openCase(db, party("agency:police", "body:panel@1"));
    openCase(db, party("agency:council"));
    assertEquals(1, listed(db, TestStore.of("agency:police", "body:panel@1")));
    assertEquals(2, listed(db, TestStore.of("agency:police", "agency:council")));
    assertEquals(0, listed(db, TestStore.of("body:panel@2")));
    assertEquals(0, listed(db, TestStore.of()));
    assertEquals(2, listed(db, TestStore.ALL));
  }

  @Test
  void with_only_their_own_deadlines_unless_they_read_the_review(TestStore db) {
    String id = openCase(db, party());
    db.run(tx -> tx.parties().replace(db.here(), id, party("contact:police")));
    AccessScope contact = TestStore.of("contact:police");
    assertThat(db.<Long>get(tx -> tx.dueDates().count(db.here(), contact, DueFilter.all())))
        .isZero();
    assertThat(earliest(db, contact, id)).isEmpty();

    AccessScope owner = contact.owing(Set.of("lead"));
    assertThat(listed(db, owner)).isOne();
    assertThat(earliest(db, owner, id)).containsEntry(id, TestStore.NOW);
  }

  private static Map<String, Instant> earliest(TestStore db, AccessScope scope, String id) {
    return db.get(tx -> tx.dueDates().earliest(db.here(), scope, DueFilter.all(), List.of(id)));
  }

  @Test
  void on_request_up_to_and_including_the_last_day(TestStore db) {
    openCase(db, until(TODAY));
    openCase(db, until(TODAY.minusDays(1)));
    assertEquals(1, listed(db, TestStore.of("person:sam")));
  }

  @Test
  void but_none_they_are_excluded_from_whatever_their_role(TestStore db) {
    openCase(db, excluding(TestStore.SAM));
    openCase(db, excluding(TestStore.PAT));
    assertEquals(1, listed(db, TestStore.ALL));
    assertEquals(1, listed(db, TestStore.of("agency:police")));
  }

  @Test
  void and_become_exactly_what_they_are_replaced_with(TestStore db) {
    String id = openCase(db, excluding(TestStore.SAM));
    CaseAccessProjection other =
        new CaseAccessProjection(
            List.of(
                new PartyRow("agency:police", Optional.of(TODAY)),
                new PartyRow("post:lead", Optional.empty())),
            Set.of(TestStore.PAT),
            Map.of(TestStore.SAM, TestStore.NOW));
    db.run(tx -> tx.parties().replace(db.here(), id, other));
    CaseAccessProjection kept = db.get(tx -> tx.parties().of(db.here(), id));
    assertEquals(Set.copyOf(other.parties()), Set.copyOf(kept.parties()));
    assertEquals(other.excluded(), kept.excluded());
    assertEquals(other.waiting(), kept.waiting());
    List<String> sent =
        StatementRecorder.during(() -> db.run(tx -> tx.parties().replace(db.here(), id, other)));
    assertEquals(2, sent.size(), "what there is, and that the case tells no more of it: " + sent);
  }

  @Test
  void among_pending_requests_too(TestStore db) {
    CaseAccessProjection asked =
        new CaseAccessProjection(List.of(), Set.of(), Map.of(TestStore.PAT, TestStore.NOW));
    openCase(db, asked);
    CaseAccessProjection kept =
        new CaseAccessProjection(
            List.of(), Set.of(TestStore.SAM), Map.of(TestStore.PAT, TestStore.NOW));
    openCase(db, kept);
    assertEquals(
        1, db.get(tx -> tx.parties().pendingAccessRequests(db.here(), TestStore.ALL, 5)).size());
  }

  @Test
  void and_meetings_count_the_items_that_show(TestStore db) {
    String open = openCase(db, party("body:panel@1"));
    String closed = openCase(db, party("agency:council"));
    String kept = openCase(db, excluding(TestStore.SAM));
    db.run(
        tx -> {
          tx.meetings()
              .upsert(db.here(), new MeetingRow("panel", "m1", TestStore.NOW, "called", 3));
          for (String id : List.of(open, closed, kept)) {
            tx.meetings()
                .upsertItem(
                    db.here(),
                    new MeetingItemRow(
                        "panel",
                        "m1",
                        "i-" + id.substring(20),
                        id,
                        Optional.of(REVIEW),
                        Optional.empty(),
                        "listed"));
          }
        });
    assertEquals(1, items(db, TestStore.of("body:panel@1")));
    assertEquals(2, items(db, TestStore.ALL));
    assertEquals(0, items(db, TestStore.of("post:lead")));
    invite(db, closed);
    invite(db, kept);
    assertEquals(1, items(db, TestStore.of("post:lead")), "an invitation, and one that is kept");
    assertEquals(2, items(db, TestStore.of("body:panel@1")));
    assertTrue(
        db.asked(
            tx ->
                tx.meetings()
                    .uninvite(
                        db.here(), "panel", "m1", "i-" + closed.substring(20), TestStore.SAM)));
    assertEquals(0, items(db, TestStore.of("post:lead")));
  }

  private static void invite(TestStore db, String id) {
    db.run(
        tx ->
            tx.meetings().invite(db.here(), "panel", "m1", "i-" + id.substring(20), TestStore.SAM));
  }

  private static int items(TestStore db, AccessScope scope) {
    return db.get(
            tx ->
                tx.meetings()
                    .between(db.here(), scope, TestStore.NOW, TestStore.NOW.plusSeconds(1)))
        .get(0)
        .items();
  }
}
