package org.candour.persistence.sql;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.access.Parties;

/**
 * Builds the SQL conditions that restrict a list to the cases a user may access.
 *
 * <p>Each row is checked by the case's key, so a page's cost depends on its size. The conditions
 * use scalar subqueries instead of EXISTS, which the planner would turn into a join over every
 * case.
 */
record CaseAccessSql(PartnershipId partnership, AccessScope to) {

  /**
   * Returns the access condition, starting with "and".
   *
   * @param column the column holding the case id
   */
  String and(String column, List<Object> values) {
    String kept = " and " + notExcluded(column, values);
    return to.everyCase() ? kept : kept + " and " + hasAccess(column, values);
  }

  /** Returns the access condition for a list that also includes rows matching {@code others}. */
  String andOr(String column, String others, List<Object> values) {
    String kept = " and " + notExcluded(column, values);
    return to.everyCase()
        ? kept
        : kept + " and (" + hasAccess(column, values) + " or " + others + ")";
  }

  /** Returns the condition that the user is not excluded from the case. */
  String notExcluded(String column, List<Object> values) {
    if (!to.mayBeExcluded()) {
      return "true";
    }
    values.add(partnership.value());
    values.add(to.person().value());
    return "(select 1 from case_exclusion x where x.partnership = ? and x.case_id = "
        + column
        + " and x.person = ? limit 1) is null";
  }

  /** Returns the condition that the user is excluded from the case. Exclusions are few. */
  String isExcluded(String column, List<Object> values) {
    values.add(partnership.value());
    values.add(to.person().value());
    return column
        + " in (select x.case_id from case_exclusion x where x.partnership = ? and x.person = ?)";
  }

  /** Returns the condition that the user is a party to the case or has access to all cases. */
  String hasAccess(String column, List<Object> values) {
    return hasAccess(column, "", values);
  }

  /** Like {@link #and}, but being the family's lead contact does not bring an agency's tasks. */
  String andTask(String column, String owner, List<Object> values) {
    String party =
        " and (q.party not like '"
            + Parties.FAMILY_LEAD
            + "%' or "
            + owner
            + " not like 'agency:%')";
    return " and " + notExcluded(column, values) + " and " + hasAccess(column, party, values);
  }

  private String hasAccess(String column, String party, List<Object> values) {
    if (to.everyCase()) {
      return "true";
    }
    if (to.checked().isPresent()) {
      return in(column, to.checked().get().keySet(), values);
    }
    if (to.parties().isEmpty()) {
      return "false";
    }
    return "(select 1"
        + partyRows("primary", values)
        + party
        + " and q.case_id = "
        + column
        + " limit 1) = 1";
  }

  /** Returns the condition that the user is a party, as a join. It suits a count of every case. */
  String isParty(String column, List<Object> values) {
    return to.parties().isEmpty()
        ? "false"
        : column + " in (select q.case_id" + partyRows("case_party_party", values) + ")";
  }

  private static String in(String expression, Collection<String> any, List<Object> values) {
    values.addAll(any);
    return any.isEmpty() ? "false" : expression + " in (" + Sql.placeholders(any) + ")";
  }

  private String partyRows(String index, List<Object> values) {
    values.add(partnership.value());
    values.addAll(new TreeSet<>(to.parties()));
    values.add(to.day());
    return " from case_party q force index ("
        + index
        + ") where q.partnership = ? and q.party in ("
        + Sql.placeholders(to.parties())
        + ") and (q.valid_until is null or q.valid_until >= ?)";
  }

  /**
   * That they read a review in full.
   *
   * @param review the column that holds the id of the review. It is empty for what belongs to the
   *     whole case, which a full reader of any review reads
   */
  String reads(String column, String review, List<Object> values) {
    if (to.everyCase() || to.parties().isEmpty()) {
      return hasAccess(column, values);
    }
    if (to.checked().isPresent()) {
      List<String> keys = new ArrayList<>();
      to.checked()
          .get()
          .forEach((id, reviews) -> reviews.forEach(read -> keys.add(id + "/" + read)));
      return in("concat(" + column + ", '/', " + review + ")", keys, values);
    }
    values.add(partnership.value());
    values.add(CaseAccessProjection.READS + "%");
    values.addAll(new TreeSet<>(to.parties()));
    values.add(to.day());
    return "(select 1 from case_party q force index (primary) where q.partnership = ? and q.case_id = "
        + column
        // not concat(?, review): MySQL refuses to mix a parameter's collation with the column's
        + " and q.party like ? and "
        + review
        + " in ('', substring_index(substring_index(q.party, ':', 2), ':', -1))"
        + " and substring(q.party, char_length(substring_index(q.party, ':', 2)) + 2) in ("
        + Sql.placeholders(to.parties())
        + ") and (q.valid_until is null or q.valid_until >= ?) limit 1) = 1";
  }
}
