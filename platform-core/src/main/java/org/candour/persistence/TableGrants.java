package org.candour.persistence;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The runtime user's grants, table by table. It has no access to unlisted tables. A test verifies
 * that every table is either listed or deliberately excluded.
 */
final class TableGrants {
  private static final Set<String> APPEND_ONLY = Set.of("SELECT", "INSERT");
  private static final Set<String> NO_DELETE = Set.of("SELECT", "INSERT", "UPDATE");

  /** The privileges by table. A privilege may list columns, sorted and in parentheses. */
  static final Map<String, Set<String>> BY_TABLE = byTable();

  private TableGrants() {}

  private static Map<String, Set<String>> byTable() {
    Map<String, Set<String>> rights = new TreeMap<>();
    for (String table :
        Set.of(
            "partnership",
            "framework",
            "framework_examples",
            "framework_withdrawal",
            "calendar",
            "subject",
            "journal_entry",
            "reading",
            "head_key",
            "signed_head",
            "head_leaf")) {
      rights.put(table, APPEND_ONLY);
    }
    for (String table :
        Set.of(
            "reference_counter",
            "review_case",
            "callback",
            "change_counter",
            "person",
            "appointment",
            "meeting",
            "meeting_item",
            "lease")) {
      rights.put(table, NO_DELETE);
    }
    rights.put("restored", Set.of("SELECT", "UPDATE(settled_at)"));
    rights.put("lost_period", Set.of("SELECT", "INSERT", "UPDATE(completed_at,completed_by)"));
    rights.put("lost_item", APPEND_ONLY);
    rights.put("reference_gap", APPEND_ONLY);
    rights.put("refusal", Set.of("SELECT")); // written only by an earlier release
    rights.put("personal_value", Set.of("SELECT", "INSERT", "UPDATE(content,erased_at,salt)"));
    rights.put(
        "reply",
        Set.of("SELECT", "INSERT", "DELETE")); // an erasure deletes a case's stored responses
    rights.put("pace", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("due", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("outbox", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("review_progress", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("open_task", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("case_party", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("case_exclusion", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("case_request", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("to_confirm", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("item_guest", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put(
        "sign_in_session", Set.of("SELECT", "INSERT", "UPDATE(ended_at,seen_at,ticket)", "DELETE"));
    rights.put("used_logout_token", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("draft", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("draft_revision", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("evidence_progress", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("trial", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("move", APPEND_ONLY);
    rights.put("move_case", NO_DELETE);
    rights.put("attached_file", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("file_entry", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("flyway_schema_history", Set.of("SELECT"));
    rights.put("file_text", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("file_piece", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("half_return", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("return_word", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("pack", NO_DELETE);
    rights.put("pack_copy", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("import_choice", Set.of("SELECT", "INSERT", "UPDATE"));
    rights.put("case_summary", NO_DELETE);
    rights.put("job_visit", NO_DELETE);
    rights.put("referral_tally", NO_DELETE);
    rights.put("board_figures", NO_DELETE);
    rights.put("past_review", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("past_item", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("own_note", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("minutes_text", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("minutes_turn", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("disclosure_task", Set.of("SELECT", "INSERT", "DELETE"));
    // Only earlier releases wrote these two tables. A backup still reads them.
    rights.put("comment_task", Set.of("SELECT"));
    rights.put("report_task", Set.of("SELECT"));
    rights.put("public_release", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("release_file", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("public_page", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("public_referral", NO_DELETE);
    rights.put("referral_match", Set.of("SELECT", "INSERT"));
    rights.put("referral_conflict", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("referral_file", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("finding", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("learning_request", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("survey_answer", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("survey_link", APPEND_ONLY);
    rights.put("survey_reply", APPEND_ONLY);
    rights.put("letterhead", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("case_action", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("case_words", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("case_to_do", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("referral_draft", Set.of("SELECT", "INSERT", "UPDATE", "DELETE"));
    rights.put("referral_draft_file", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("kept_form", Set.of("SELECT", "INSERT", "DELETE"));
    rights.put("begun_with", APPEND_ONLY);
    rights.put("invitation", NO_DELETE);
    rights.put("closing", APPEND_ONLY);
    rights.put("left_as_is", APPEND_ONLY);
    rights.put("sandbox", Set.of("SELECT", "INSERT", "UPDATE(ahead_seconds,closed)"));
    rights.put("sandbox_part", NO_DELETE);
    return Map.copyOf(rights);
  }

  /** Returns each grant as a line such as "UPDATE due", sorted. */
  static Set<String> lines() {
    Set<String> lines = new TreeSet<>();
    BY_TABLE.forEach((table, rights) -> rights.forEach(right -> lines.add(right + " " + table)));
    return lines;
  }
}
