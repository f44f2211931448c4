package org.candour.application.work.search;

import java.time.Instant;
import java.util.List;
import org.candour.application.common.lists.ListRows;

/**
 * One page of an ordinary search. Cases, referrals and meetings are paged side by side, each with
 * its total.
 *
 * @param meetings those that match outside any case's item: in general notes or a file
 * @param notSearched empty when cases were only listed, or found by reference
 */
public record SearchResults(
    ListRows.Page<ListRows.CaseRow> cases,
    ListRows.Page<MeetingMatch> meetings,
    ListRows.Page<ReferralMatch> referrals,
    List<String> notSearched) {
  /**
   * A public referral that matches, and that no case has.
   *
   * @param declined otherwise it is waiting
   */
  public record ReferralMatch(String reference, Instant received, boolean declined) {}

  /**
   * A meeting that matches.
   *
   * @param inMinutes whether its minutes match; otherwise one of its files does
   */
  public record MeetingMatch(String body, String meeting, String title, boolean inMinutes) {}

  /** A plain list of cases, for which no text was searched. */
  public static SearchResults listing(ListRows.Page<ListRows.CaseRow> cases) {
    return new SearchResults(
        cases,
        ListRows.Page.of(List.of(), cases.number(), cases.size()),
        ListRows.Page.of(List.of(), cases.number(), cases.size()),
        List.of());
  }

  /** The result for a reference that matches no case. It reads like any other empty search. */
  public static SearchResults noMatch(ListRows.Page<ListRows.CaseRow> none) {
    return new SearchResults(
        none, listing(none).meetings(), listing(none).referrals(), NotSearched.BY_CASE_SEARCH);
  }

  /** The list with more pages, which decides how many there are. */
  public ListRows.Page<?> longerList() {
    ListRows.Page<?> others = referrals.total() > meetings.total() ? referrals : meetings;
    return others.total() > cases.total() ? others : cases;
  }
}
