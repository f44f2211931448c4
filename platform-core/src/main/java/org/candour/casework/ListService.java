package org.candour.casework;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.body.appointment.Appointment;
import org.candour.casework.command.Who;
import org.candour.casework.request.Lists;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.search.SearchResults;
import org.candour.criteria.Facts;
import org.candour.criteria.WhoItIsAbout;
import org.candour.spreadsheet.ListFile;
import org.candour.time.Civil;

/**
 * Queries for the work list, case list and meeting list. Results are empty for a user with no role
 * in the partnership.
 */
public record ListService(QueryRunner queries) {

  /** Returns a page of the work list, earliest deadline first. */
  public Lists.Work work(Who who, boolean mineOnly, int page) {
    return queries
        .read(who, request -> new WorkLists(request).work(mineOnly, page))
        .orElseGet(WorkLists::nothing);
  }

  /**
   * Returns a page of the work list with capped counts: above the cap, it reports only that there
   * are more.
   */
  public Lists.Work workCapped(Who who, boolean mineOnly, int page) {
    return queries
        .read(who, request -> new WorkLists(request).capped(mineOnly, page))
        .orElseGet(WorkLists::nothing);
  }

  /**
   * Returns a page of the filtered work list, including the caller's personal items. Counts are
   * capped.
   */
  public Lists.Work work(Who who, Lists.Wanted which, int page) {
    return queries
        .read(who, request -> WorkOnAPage.of(request, which).work(page))
        .orElseGet(WorkLists::nothing);
  }

  /** What these owe now in any case, by the codes of owners; the soonest first. */
  public List<Lists.WorkRow> owedBy(Who who, Set<String> owners) {
    return queries.read(who, request -> new WorkLists(request).owedBy(owners)).orElse(List.of());
  }

  /** What is due and has nobody to do it, the soonest first. */
  public List<Lists.WorkRow> dueWithNobody(Who who) {
    return queries.read(who, request -> new DueWithNobody(request).due()).orElse(List.of());
  }

  /**
   * Returns the seats and deadlines that are left without a holder by the end of an appointment.
   *
   * @param day the first day without the appointment
   */
  public Lists.Left leftBy(Who who, Appointment appointment, LocalDate day) {
    return queries
        .read(who, request -> new DueWithNobody(request).by(appointment, day))
        .orElseGet(() -> new Lists.Left(List.of(), List.of()));
  }

  /**
   * Returns the cases, among those the caller can access, whose subject appears to be the person
   * named in the facts.
   */
  public List<Lists.CaseRow> referredBefore(Who who, Facts facts) {
    return new FindCases(queries, who).about(WhoItIsAbout.of(facts));
  }

  /** Looks cases up by reference or, failing that, searches names and text. */
  public SearchResults search(Who who, String text, int page) {
    return queries
        .read(who, request -> new WorkLists(request).lookUp(text, page))
        .orElseGet(() -> Optional.of(WorkLists.noCases()))
        .map(SearchResults::listing)
        .orElseGet(() -> new FindCases(queries, who).search(text, page));
  }

  /** The cases that {@link #search} finds. */
  public Lists.Page<Lists.CaseRow> find(Who who, String text, int page) {
    return search(who, text, page).cases();
  }

  /** Returns the cases whose reference starts with the text, newest first. */
  public Lists.Page<Lists.CaseRow> cases(Who who, String text, int page) {
    return queries
        .read(who, request -> new WorkLists(request).cases(text, page))
        .orElseGet(WorkLists::noCases);
  }

  /** Returns a page of cases together with a cursor for reading later changes. */
  public Lists.Marked<Lists.Page<Lists.CaseRow>> casesFrom(Who who, String text, int page) {
    return queries
        .read(who, request -> new WorkLists(request).marked(text, page))
        .orElseGet(() -> new Lists.Marked<>(WorkLists.noCases(), "0", false));
  }

  /**
   * Returns the cases that changed since a cursor was issued. No change is missed: concurrent
   * writes are returned with the next cursor.
   */
  public Lists.Marked<List<Lists.CaseRow>> changed(Who who, ChangeMark since) {
    if (queries.standing(who).isPresent()) {
      boolean more = true;
      while (more) {
        more = queries.store().untilDone(tx -> tx.changes().number(who.partnership()));
      }
    }
    return queries
        .read(who, request -> new WorkLists(request).changed(since))
        .orElseGet(() -> new Lists.Marked<>(List.of(), "0", false));
  }

  /**
   * Exports cases as a spreadsheet.
   *
   * @param text the prefix of the case references; empty matches all
   * @param found the references of cases found by another search; empty means all
   */
  public ListFile casesFile(Who who, String text, List<String> found) {
    return new ListFile("cases-" + today(), new CaseSheet(queries, who, text, found));
  }

  /** Exports deadlines as a spreadsheet, both in cases and outside them. */
  public ListFile dueFile(Who who, Lists.Wanted which) {
    return new ListFile("deadlines-" + today(), new DueSheet(queries, who, which));
  }

  private LocalDate today() {
    return Civil.dayOf(queries.now());
  }

  /** Returns the meetings of the past month and the coming year. */
  public List<Lists.MeetingRow> meetings(Who who) {
    return queries.read(who, request -> new WorkLists(request).meetings()).orElse(List.of());
  }
}
