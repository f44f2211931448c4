package org.candour.deploy.released;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.deploy.database.TestDatabase;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * Counts the words that each person can read in each entry of a case, on screen and in a download,
 * and in each public referral. Release 1.2.0 counted its own sample in the same way.
 */
record ReadableWords(Casework casework, TestDatabase database) {
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");
  private static final Pattern MARKER = Pattern.compile("\\[Withheld[^]]*]");

  /** Returns each count above zero, by the partnership, record, reader and place. */
  SortedMap<String, Long> in(String partnership, Predicate<String> records) throws SQLException {
    SortedMap<String, Long> counts = new TreeMap<>();
    List<String> cases = column("reference", "review_case", partnership);
    List<String> referrals = column("reference", "public_referral", partnership);
    for (String person : column("person", "person", partnership)) {
      TenantUser user = new TenantUser(new PartnershipId(partnership), new PersonId(person));
      for (String reference : cases.stream().filter(records).toList()) {
        String key = String.join(" ", partnership, reference, person);
        casework.cases().view(user, reference).ifPresent(view -> count(key, view, counts));
      }
      for (String reference : referrals.stream().filter(records).toList()) {
        String key = String.join(" ", partnership, reference, person, "referral");
        casework
            .referralInbox()
            .view(user, reference)
            .flatMap(view -> view.sent())
            .ifPresent(sent -> counts.put(key, words(sent.referral())));
      }
    }
    counts.values().removeIf(count -> count == 0);
    return counts;
  }

  private static void count(String key, CaseView view, Map<String, Long> counts) {
    counts.put(key + " opens", 1L);
    for (JournalEntry entry : view.history()) {
      counts.put(key + " screen:" + entry.sequence(), words(entry.event().answers().values()));
    }
    for (JournalEntry entry : view.withoutRestricted().history()) {
      counts.put(key + " download:" + entry.sequence(), words(entry.event().answers().values()));
    }
  }

  private static long words(ReferralCommand.Refer referral) {
    return words(referral.answers().values())
        + words(referral.facts().values())
        + referral.family().stream()
            .flatMap(family -> family.relatives().stream())
            .mapToLong(relative -> words(relative.values()))
            .sum();
  }

  private static long words(Collection<Value> values) {
    long count = 0;
    for (Value value : values) {
      if (value.open() instanceof Value.Rows table) {
        count += table.rows().stream().mapToLong(row -> words(row.values())).sum();
      } else if (value.open() instanceof Value.Text typed) {
        count += WORD.matcher(MARKER.matcher(typed.text()).replaceAll("")).results().count();
      }
    }
    return count;
  }

  private List<String> column(String name, String table, String partnership) throws SQLException {
    List<String> values = new ArrayList<>();
    String sql = "select %s from %s where partnership = ?".formatted(name, table);
    try (Connection connection = database.connect();
        PreparedStatement query = connection.prepareStatement(sql)) {
      query.setString(1, partnership);
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          values.add(rows.getString(1));
        }
      }
    }
    return values;
  }
}
