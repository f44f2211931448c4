package org.candour.persistence.sql;

import java.nio.ByteBuffer;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CaseProjection;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Digests of a case's rows in each projection. Most entries change few projections, and the others
 * need then be neither read nor written.
 *
 * @param reviews covers only which reviews have a row, because every entry rewrites their tags
 */
record ProjectionDigests(long access, long due, long reviews, long tasks) {
  static ProjectionDigests of(PartnershipId partnership, String caseId, CaseProjection projection) {
    List<String> due = new ArrayList<>();
    projection
        .due()
        .forEach(row -> due.add(line(SqlDueDateRepository.columns(partnership, caseId, 0, row))));
    List<String> reviews = new ArrayList<>();
    projection.progress().reviews().forEach(row -> reviews.add(row.review()));
    List<String> tasks = new ArrayList<>();
    projection
        .progress()
        .tasks()
        .forEach(task -> tasks.add(line(TaskColumns.values(partnership, caseId, task))));
    return new ProjectionDigests(
        digest(lines(projection.access())), digest(due), digest(reviews), digest(tasks));
  }

  private static List<String> lines(CaseAccessProjection access) {
    List<String> lines = new ArrayList<>();
    access.parties().forEach(row -> lines.add(row.toString()));
    access.excluded().forEach(person -> lines.add(person.toString()));
    access.waiting().entrySet().forEach(request -> lines.add(request.toString()));
    return lines;
  }

  private static String line(List<? extends @Nullable Object> columns) {
    StringBuilder line = new StringBuilder();
    for (Object value : columns) {
      if (value instanceof Timestamp time) { // its text is slow, and depends on the time zone
        line.append(time.getTime()).append('.').append(time.getNanos());
      } else {
        line.append(value);
      }
      line.append('\0');
    }
    return line.toString();
  }

  /** Ignores the order of the lines. Eight bytes are enough to tell apart one case's row sets. */
  private static long digest(List<String> lines) {
    Collections.sort(lines);
    return ByteBuffer.wrap(ByteString.utf8(String.join("\n", lines)).sha256().array()).getLong();
  }
}
