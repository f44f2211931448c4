package org.candour.deploy.benchmark.growth;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.deploy.benchmark.growth.Partnership.Organisation;

/**
 * A partnership's cases. One in ten is open, with a lead, a return received and a return awaited.
 * The others ended in the last two years, and each has a note. There are also six imported reviews
 * for every ten cases.
 */
final class Caseload {
  private static final int OPEN_ONE_IN = 10;

  /** Enough people to send every referral within the rate limit of each. */
  private static final int TEAM = 8;

  private final List<User> team = new ArrayList<>();
  private final List<Case> open = new ArrayList<>();
  private final List<Case> ended = new ArrayList<>();
  private final List<LocalDate> decisionDays = new ArrayList<>();
  private int turn;

  Caseload(Partnership partnership, int size) {
    team.add(partnership.unit());
    Stream.generate(partnership::addColleague).limit(TEAM - 1).forEach(team::add);
    List<Organisation> organisations = partnership.addOrganisations(2);
    Words words = partnership.words();
    for (int number = 0; number < size; number++) {
      Referral referral = Referral.of(partnership).withRelatives(words.unique(2));
      if (number % OPEN_ONE_IN == 0) {
        // whoever enters a referral leads its case
        Case opened = referral.send(team.get(open.size() % 2)).begin();
        opened.requestReturns(organisations);
        opened.sendReturn(organisations.get(0), words.unique(20));
        open.add(opened);
      } else {
        int daysAgo = words.between(30, 700);
        Case decided = referral.decided(colleague(), daysAgo, "nfa");
        decided.shareNote();
        ended.add(decided);
        decisionDays.add(partnership.day(Referral.DAYS_TO_DECIDE - daysAgo));
      }
    }
    PastReviews.add(partnership, size * 6 / 10);
  }

  /** Returns each member of the business unit in turn, so that no one meets a rate limit. */
  User colleague() {
    return team.get(turn++ % team.size());
  }

  List<Case> open() {
    return open;
  }

  List<Case> ended() {
    return ended;
  }

  List<Case> all() {
    return Stream.concat(open.stream(), ended.stream()).toList();
  }

  long decidedSince(LocalDate first) {
    return decisionDays.stream().filter(day -> !day.isBefore(first)).count();
  }
}
