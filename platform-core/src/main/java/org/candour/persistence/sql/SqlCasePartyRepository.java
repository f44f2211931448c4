package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.AccessRequestRow;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CasePartyRepository;
import org.candour.application.common.store.PartyRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.SqlTimestamps;
import org.jspecify.annotations.Nullable;

public record SqlCasePartyRepository(Sql sql) implements CasePartyRepository {
  private static final String WHERE_CASE = " where partnership = ? and case_id = ?";

  @Override
  public void replace(PartnershipId partnership, String caseId, CaseAccessProjection projection) {
    derive(partnership, caseId, projection);
    sql.update(
        "update review_case set derived = null where partnership = ? and id = ?",
        partnership,
        caseId);
  }

  /** Writes only the differences. The caller updates the digest on the case row. */
  void derive(PartnershipId partnership, String caseId, CaseAccessProjection projection) {
    write(partnership, caseId, of(partnership, caseId), projection);
  }

  /** Inserts the rows of a new case. */
  void add(PartnershipId partnership, String caseId, CaseAccessProjection projection) {
    write(partnership, caseId, new CaseAccessProjection(List.of(), Set.of(), Map.of()), projection);
  }

  private void write(
      PartnershipId partnership,
      String caseId,
      CaseAccessProjection stored,
      CaseAccessProjection projection) {
    List<Object> key = List.of(partnership.value(), caseId);
    delete(
        key,
        "case_party",
        "party",
        removedKeys(stored.parties(), projection.parties(), PartyRow::party));
    insert(
        key,
        "case_party (partnership, case_id, party, valid_until)",
        difference(projection.parties(), stored.parties()).stream()
            .map(row -> values(row.party(), row.until().orElse(null)))
            .toList());
    delete(
        key,
        "case_exclusion",
        "person",
        removedKeys(stored.excluded(), projection.excluded(), PersonId::value));
    insert(
        key,
        "case_exclusion (partnership, case_id, person)",
        difference(projection.excluded(), stored.excluded()).stream()
            .map(person -> values(person.value()))
            .toList());
    Map<PersonId, Instant> asked = projection.waiting();
    delete(
        key,
        "case_request",
        "person",
        removedKeys(
            stored.waiting().entrySet(), asked.entrySet(), waiting -> waiting.getKey().value()));
    insert(
        key,
        "case_request (partnership, case_id, person, asked_at)",
        difference(asked.entrySet(), stored.waiting().entrySet()).stream()
            .map(
                request ->
                    values(
                        request.getKey().value(), SqlTimestamps.forComparison(request.getValue())))
            .toList());
  }

  private static <T> List<T> difference(Collection<T> all, Collection<T> without) {
    List<T> left = new ArrayList<>(all);
    left.removeAll(without);
    return left;
  }

  private static <T> List<String> removedKeys(
      Collection<T> all, Collection<T> wanted, java.util.function.Function<T, String> name) {
    return difference(all, wanted).stream().map(name).toList();
  }

  private static List<@Nullable Object> values(@Nullable Object... values) {
    return java.util.Arrays.asList(values);
  }

  private void delete(List<Object> key, String table, String column, List<String> gone) {
    if (!gone.isEmpty()) {
      List<Object> all = new ArrayList<>(key);
      all.addAll(gone);
      sql.update(
          "delete from "
              + table
              + WHERE_CASE
              + " and "
              + column
              + " in ("
              + Sql.placeholders(gone)
              + ")",
          all.toArray());
    }
  }

  private void insert(List<Object> key, String into, List<List<@Nullable Object>> rows) {
    sql.insert(
        into,
        rows.stream()
            .map(
                row -> {
                  List<@Nullable Object> all = new ArrayList<>(key);
                  all.addAll(row);
                  return all;
                })
            .toList());
  }

  /** A row from any of the three tables. */
  private record Line(String kind, String name, Optional<java.sql.Timestamp> at) {}

  @Override
  public CaseAccessProjection of(PartnershipId partnership, String caseId) {
    if (!AsciiKeys.allValid(caseId)) {
      return new CaseAccessProjection(List.of(), Set.of(), Map.of());
    }
    List<Line> lines =
        sql.query(
            "select 'party' as kind, party as name, cast(valid_until as datetime(6)) as at_moment"
                + " from case_party force index (primary)"
                + WHERE_CASE
                + " union all select 'excluded', person, null from case_exclusion"
                + WHERE_CASE
                + " union all select 'waiting', person, asked_at from case_request"
                + WHERE_CASE,
            SqlCasePartyRepository::line,
            List.of(partnership, caseId, partnership, caseId, partnership, caseId));
    List<PartyRow> parties = new ArrayList<>();
    Set<PersonId> excluded = new LinkedHashSet<>();
    Map<PersonId, Instant> waiting = new LinkedHashMap<>();
    for (Line line : lines) {
      switch (line.kind()) {
        case "party" ->
            parties.add(
                new PartyRow(
                    line.name(),
                    line.at().map(at -> at.toInstant().atOffset(ZoneOffset.UTC).toLocalDate())));
        case "excluded" -> excluded.add(new PersonId(line.name()));
        default -> waiting.put(new PersonId(line.name()), line.at().orElseThrow().toInstant());
      }
    }
    return new CaseAccessProjection(parties, excluded, waiting);
  }

  @Override
  public Map<String, CaseAccessProjection> ofCases(
      PartnershipId partnership, Collection<String> caseIds) {
    if (caseIds.isEmpty()) {
      return Map.of();
    }
    String ofCases = " where partnership = ? and case_id in (" + Sql.placeholders(caseIds) + ")";
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    values.addAll(caseIds);
    Map<String, List<PartyRow>> parties =
        byCase(
            "select case_id, party, valid_until from case_party" + ofCases,
            row ->
                new PartyRow(
                    row.getString(2), Optional.ofNullable(row.getObject(3, LocalDate.class))),
            values);
    Map<String, List<PersonId>> excluded =
        byCase(
            "select case_id, person from case_exclusion" + ofCases,
            row -> new PersonId(row.getString(2)),
            values);
    Set<String> found = new HashSet<>(parties.keySet());
    found.addAll(excluded.keySet());
    Map<String, CaseAccessProjection> access = new HashMap<>();
    for (String id : found) {
      access.put(
          id,
          new CaseAccessProjection(
              parties.getOrDefault(id, List.of()),
              Set.copyOf(excluded.getOrDefault(id, List.of())),
              Map.of()));
    }
    return access;
  }

  /** Groups the rows of a query by their first column, the case id. */
  private <T> Map<String, List<T>> byCase(
      String query, Sql.RowMapper<T> mapper, List<Object> values) {
    Map<String, List<T>> rows = new HashMap<>();
    sql.query(
        query,
        row ->
            rows.computeIfAbsent(row.getString(1), id -> new ArrayList<>()).add(mapper.read(row)),
        values);
    return rows;
  }

  @Override
  public List<String> casesExcluding(PartnershipId partnership, PersonId person) {
    return sql.strings(
        "select case_id from case_exclusion where partnership = ? and person = ? order by case_id",
        List.of(partnership, person));
  }

  private static Line line(ResultSet row) throws SQLException {
    return new Line(
        row.getString("kind"),
        row.getString("name"),
        Optional.ofNullable(row.getTimestamp("at_moment")));
  }

  @Override
  public List<AccessRequestRow> pendingAccessRequests(
      PartnershipId partnership, AccessScope scope, int maximum) {
    List<Object> values = new ArrayList<>(List.of(partnership.value()));
    String open = new CaseAccessSql(partnership, scope).and("w.case_id", values);
    values.add(maximum);
    return sql.query(
        "select c.reference, w.person, w.asked_at, c.* from case_request w join review_case c"
            + " on c.partnership = w.partnership and c.id = w.case_id where w.partnership = ?"
            + open
            + " order by w.asked_at, w.case_id, w.person limit ?",
        row ->
            new AccessRequestRow(
                row.getString(1),
                new PersonId(row.getString(2)),
                SqlTimestamps.read(row, 3).orElseThrow(),
                SqlCaseRepository.row(row).about()),
        values);
  }

  @Override
  public List<String> casesWithoutParties(PartnershipId partnership, int maximum) {
    return sql.strings(
        "select c.id from review_case c where c.partnership = ? and not exists (select 1 from"
            + " case_party q where q.partnership = c.partnership and q.case_id = c.id"
            + " and q.party = ?) order by c.id limit ?",
        List.of(partnership, CaseAccessProjection.READS, maximum));
  }
}
