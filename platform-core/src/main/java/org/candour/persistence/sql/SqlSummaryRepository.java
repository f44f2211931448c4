package org.candour.persistence.sql;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.summary.CaseSummary;

/** The SQL implementation of {@link SummaryRepository}. */
public record SqlSummaryRepository(Sql sql) implements SummaryRepository {
  /** Raise this when a summary's components or meaning change, so that stored ones are rebuilt. */
  private static final int FORMAT = 9;

  private static final String VALID =
      "s.partnership = c.partnership and s.subject = c.id and s.case_tag = c.tag"
          + " and s.case_calendar = c.reckoned_by and s.format = "
          + FORMAT;

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .addModule(new Jdk8Module())
          .addModule(new JavaTimeModule())
          .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
          .build();

  @Override
  public void put(PartnershipId partnership, CaseRow inCase, CaseSummary summary) {
    try {
      sql.update(
          "insert into case_summary (partnership, subject, case_tag, case_calendar, format, content)"
              + " values (?, ?, ?, ?, ?, ?) on duplicate key update case_tag = values(case_tag),"
              + " case_calendar = values(case_calendar), format = values(format),"
              + " content = values(content)",
          partnership.value(),
          inCase.id(),
          inCase.tag().array(),
          inCase.calendar(),
          FORMAT,
          JSON.writeValueAsBytes(summary));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<CaseAndSummary> withActionsDueBefore(PartnershipId partnership, LocalDate day) {
    return sql.query(
        "select c.*, s.content as summary from review_case c left join case_summary s on "
            + VALID
            + " where c.partnership = ? and c.id in (select case_id from case_action where partnership = ? and "
            + SqlActionRepository.OPEN
            + " and last_day < ?) order by c.id",
        row ->
            new CaseAndSummary(
                SqlCaseRepository.row(row),
                Optional.ofNullable(row.getBytes("summary")).map(SqlSummaryRepository::parse)),
        List.of(partnership.value(), partnership.value(), day));
  }

  @Override
  public Map<String, CaseSummary> current(PartnershipId partnership) {
    return sql
        .query(
            "select s.subject, s.content from case_summary s join review_case c on "
                + VALID
                + " where s.partnership = ?",
            row -> Map.entry(row.getString(1), parse(row.getBytes(2))),
            List.of(partnership.value()))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static CaseSummary parse(byte[] content) {
    try {
      return JSON.readValue(content, CaseSummary.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<CaseRow> outdated(PartnershipId partnership, String afterId, int maximum) {
    return sql.query(
        "select c.* from review_case c left join case_summary s on "
            + VALID
            + " where c.partnership = ? and c.id > ? and s.subject is null order by c.id limit ?",
        SqlCaseRepository::row,
        List.of(partnership.value(), afterId, maximum));
  }

  @Override
  public Set<ReviewKey> readBy(PartnershipId partnership, AccessScope scope) {
    if (scope.parties().isEmpty()) {
      return Set.of();
    }
    List<Object> values =
        new ArrayList<>(
            List.of(partnership.value(), CaseAccessProjection.READS + "%", scope.day()));
    values.addAll(new TreeSet<>(scope.parties()));
    return Set.copyOf(
        sql.query(
            "select case_id, substring_index(substring_index(party, ':', 2), ':', -1) from case_party"
                + " where partnership = ? and party like ? and (valid_until is null or valid_until >= ?)"
                + " and substring(party, char_length(substring_index(party, ':', 2)) + 2) in ("
                + Sql.placeholders(scope.parties())
                + ")",
            row -> new ReviewKey(row.getString(1), row.getString(2)),
            values));
  }
}
