package org.candour.application.people;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.candour.application.common.command.InvitationCommand.InvitePerson;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.imports.ImportRow;
import org.candour.domain.body.Post;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Sentence;
import org.candour.engine.people.WorkEmailAddress;

/** Points out what the rules allow, but is easily overlooked in a long list of people. */
final class PeopleListWarnings {
  /** The number of rows with each email domain, by the text in the agency column. */
  private final Map<String, Map<String, Integer>> domains = new HashMap<>();

  void countDomain(ImportRow row) {
    domainsOfAgency(row).merge(domain(row), 1, Integer::sum);
  }

  /** A well-formed address can still be mistyped, which would send the link to a stranger. */
  void checkAddress(ImportRow row) {
    Map<String, Integer> counts = domainsOfAgency(row);
    if (counts.getOrDefault(domain(row), 0) == 1) {
      int rows = counts.values().stream().mapToInt(Integer::intValue).sum();
      counts.forEach(
          (usual, count) -> {
            if (!usual.isEmpty() && count > 1 && count * 2 > rows) {
              row.guess(
                  PeopleTarget.EMAIL.id(),
                  "The address ends in "
                      + domain(row)
                      + ", but most of their colleagues’ end in "
                      + usual
                      + ".");
            }
          });
    }
    if (row.unmatchedLine(PeopleTarget.EMAIL).contains("@")) {
      row.guess(
          PeopleTarget.EMAIL.id(),
          "Another column also has an email address. Check that this one is their own.");
    }
  }

  private Map<String, Integer> domainsOfAgency(ImportRow row) {
    return domains.computeIfAbsent(
        ImportColumn.normaliseValue(row.line(PeopleTarget.AGENCY)), unused -> new HashMap<>());
  }

  private static String domain(ImportRow row) {
    String address = WorkEmailAddress.extract(row.line(PeopleTarget.EMAIL.id()));
    return address.substring(address.lastIndexOf('@') + 1).toLowerCase(Locale.ROOT);
  }

  /** Names a post with wide access, and one that would have more holders than places. */
  static void checkRole(
      ImportRow row, Framework framework, InvitePerson role, List<String> holders) {
    if (!(role.holding() instanceof HoldsPost held)) {
      return;
    }
    Post post = framework.register().post(held.post()).orElseThrow();
    if (post.inBusinessUnit() || post.scrutineer()) {
      row.note(
          "As “" + post.name() + "”, " + role.name() + " can read cases across the partnership.");
    }
    boolean onePlace =
        framework.bodies().values().stream()
            .flatMap(constitution -> constitution.body().seats().stream())
            .anyMatch(seat -> seat.places() == 1 && seat.posts().contains(post.id()));
    if (!holders.isEmpty()
        && !post.inEvery()
        && (onePlace || post.scrutineer() || post.independentChair())) {
      row.note(
          "“"
              + post.name()
              + "” is usually one person, and is already given to "
              + Sentence.and(holders)
              + ". Check that they share it.");
    }
  }
}
