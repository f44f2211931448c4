package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.store.HomeListRepository;
import org.candour.application.common.store.HomeListRepository.HomeList;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.Parties;
import org.candour.engine.tasks.ProtectionTask;
import org.candour.persistence.jpa.SqlTimestamps;

/** Probes each list's table. A probe must match every row that the list's own query can return. */
public record SqlHomeListRepository(Sql sql) implements HomeListRepository {
  private static final List<HomeList> LISTS = List.of(HomeList.values());

  private static final String QUERY =
      LISTS.stream()
          .map(list -> probe(list).column(list))
          .collect(Collectors.joining(", ", "select ", ""));

  private enum Parameter {
    PERSON,
    FAMILY_LEAD,
    TODAY,
    NOW
  }

  /**
   * A condition on a partnership's rows of one table.
   *
   * @param parameter what each of its placeholders stands for
   */
  private record Probe(String table, String condition, Parameter parameter) {
    Probe(String table, String condition) {
      this(table, condition, Parameter.PERSON);
    }

    String column(HomeList list) {
      return "exists (select 1 from "
          + table
          + " where partnership = ? and "
          + condition
          + ") as "
          + list.name();
    }

    int parameters() {
      return (int) condition.chars().filter(character -> character == '?').count();
    }
  }

  private static Probe probe(HomeList list) {
    return switch (list) {
      case EXCLUSIONS ->
          new Probe("case_exclusion force index (case_exclusion_person)", "person = ?");
      case ACCESS_REQUESTS -> new Probe("case_request force index (primary)", "true");
      case PUBLIC_REFERRALS ->
          new Probe("public_referral force index (public_referral_state)", "state = 'WAITING'");
      case SUBMITTED_DRAFTS -> new Probe("draft force index (primary)", "state = 'sent'");
      case RETURNED_DRAFTS ->
          new Probe(
              "draft d force index (primary)",
              "state = 'open' and (select 1 from draft_revision r where r.partnership = d.partnership"
                  + " and r.draft = d.id and r.kind = 'sent' limit 1) = 1");
      case DISCLOSURE_TASKS -> new Probe("disclosure_task", "person in ('', ?)");
      case MEETINGS_TO_PUBLISH -> new Probe("disclosure_task", "person = ?");
      case WITHHELD_FILES ->
          new Probe("attached_file force index (attached_file_withheld)", "maybe_withheld = true");
      case MEETING_RECORDS ->
          new Probe("to_confirm force index (to_confirm_waits)", "waits = true");
      case OPEN_ACTIONS ->
          new Probe("case_action force index (case_action_state)", SqlActionRepository.OUTSTANDING);
      case LATE_IMPORTED_ACTIONS ->
          new Probe(
              "past_item force index (past_item_status)",
              SqlHistoryRepository.OPEN + " and due_on < ?",
              Parameter.TODAY);
      case UNFINISHED_IMPORTS ->
          new Probe("past_review force index (past_review_state)", "state = 'UNFINISHED'");
      case PROTECTION_CHECKS ->
          new Probe(
              "open_task force index (open_task_step)", "step = '" + ProtectionTask.STEP + "'");
      case EXPIRED_PROJECTIONS ->
          new Probe(
              "review_case force index (review_case_projected_until)",
              "projected_until <= ?",
              Parameter.NOW);
      case MINUTES -> new Probe("minutes_turn force index (minutes_turn_person)", "person = ?");
      case SENT_PACKS -> new Probe("pack", "sent_at is not null");
      case RETURN_APPROVALS ->
          new Probe("return_word force index (primary)", "(writer = ? or manager = ?)");
      case LOST_PERIODS -> new Probe("lost_period", "completed_at is null");
      case FAMILY_CONTACTS ->
          new Probe(
              "case_party force index (case_party_party)", "party = ?", Parameter.FAMILY_LEAD);
      case SETUP_TASKS -> new Probe("begun_with", "true");
      case FAILED_MESSAGES -> new Probe("outbox force index (outbox_state)", "state = 'failed'");
    };
  }

  @Override
  public Set<HomeList> withRows(PartnershipId partnership, PersonId person, Instant now) {
    List<Object> values = new ArrayList<>();
    for (HomeList list : LISTS) {
      Probe probe = probe(list);
      Object value =
          switch (probe.parameter()) {
            case PERSON -> person.value();
            case FAMILY_LEAD -> Parties.familyLead(person);
            case TODAY -> LondonTime.dayOf(now);
            case NOW -> SqlTimestamps.forComparison(now);
          };
      values.add(partnership.value());
      values.addAll(Collections.nCopies(probe.parameters(), value));
    }
    return sql.queryOne(QUERY, SqlHomeListRepository::lists, values);
  }

  private static Set<HomeList> lists(ResultSet row) throws SQLException {
    Set<HomeList> found = EnumSet.noneOf(HomeList.class);
    for (HomeList list : LISTS) {
      if (row.getBoolean(list.name())) {
        found.add(list);
      }
    }
    return found;
  }
}
