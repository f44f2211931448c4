package org.candour.domain.form;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.domain.criteria.Value;

/**
 * Finds the rows that an agency has sent before, so that a merged chronology lists each once.
 *
 * <p>Only identical rows are repeats, because a small difference may be a second contact or a
 * correction. Identical rows in one answer are separate events, as are those of two agencies.
 */
public final class RepeatedRows {
  private final Map<String, Set<Map<String, Value>>> sentByAgency = new HashMap<>();

  /** Returns the rows of an answer that none of the agency's earlier answers had. */
  public List<Map<String, Value>> additions(String agency, Value.Rows answer) {
    Set<Map<String, Value>> sent = sentByAgency.computeIfAbsent(agency, first -> new HashSet<>());
    List<Map<String, Value>> added =
        answer.rows().stream().filter(row -> !sent.contains(row)).toList();
    sent.addAll(added);
    return added;
  }
}
