package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.common.store.Visit;
import org.candour.application.common.store.VisitRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.SqlTimestamps;

/** The JDBC repository for the progress of sweeps. */
public record SqlVisitRepository(Sql sql) implements VisitRepository {
  @Override
  public List<StoredVisit> ofJob(String job) {
    return sql.query(
        "select partnership, last_write, revision, clock_offset_seconds, visited_at, next_at, build"
            + " from job_visit where job = ?",
        SqlVisitRepository::visit,
        List.of(job));
  }

  private static StoredVisit visit(ResultSet row) throws SQLException {
    PartnershipActivity seen =
        new PartnershipActivity(
            new PartnershipId(row.getString(1)),
            SqlTimestamps.read(row, 2).orElseThrow(),
            row.getLong(3),
            Duration.ofSeconds(row.getLong(4)));
    return new StoredVisit(
        new Visit(
            seen,
            SqlTimestamps.read(row, 5).orElseThrow(),
            SqlTimestamps.read(row, 6).orElseThrow()),
        row.getString(7));
  }

  @Override
  public void put(PartnershipId partnership, String job, StoredVisit stored) {
    Visit visit = stored.visit();
    sql.insert(
        "job_visit (partnership, job, last_write, revision, clock_offset_seconds, visited_at,"
            + " next_at, build)",
        List.of(
            List.of(
                partnership,
                job,
                SqlTimestamps.forStorage(visit.seen().lastWrite()),
                visit.seen().revision(),
                visit.seen().clockOffset().toSeconds(),
                SqlTimestamps.forStorage(visit.started()),
                SqlTimestamps.forStorage(visit.next()),
                stored.build())),
        " on duplicate key update last_write = values(last_write), revision = values(revision),"
            + " clock_offset_seconds = values(clock_offset_seconds),"
            + " visited_at = values(visited_at), next_at = values(next_at), build = values(build)");
  }
}
