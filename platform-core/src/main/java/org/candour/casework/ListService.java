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

/** The lists that people begin their day with. Empty for whoever holds nothing there. */
public record ListService(QueryRunner queries) {

  /** The work list: what is due, soonest first. */
  public Lists.Work work(Who who, boolean mineOnly, int page) {
    return queries
        .read(who, request -> new WorkLists(request).work(mineOnly, page))
        .orElseGet(WorkLists::nothing);
  }

  /** The same, where it is said of very many that there are more, and not how many. */
  public Lists.Work workCapped(Who who, boolean mineOnly, int page) {
    return queries
        .read(who, request -> new WorkLists(request).capped(mineOnly, page))
        .orElseGet(WorkLists::nothing);
  }

  /**
   * A part of the work list, with what is theirs alone to see to. Of very many it is said that
   * there are more, and not how many.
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
   * What nobody carries any more once an appointment has ended, or since it did.
   *
   * @param day the first day without it
   */
  public Lists.Left leftBy(Who who, Appointment appointment, LocalDate day) {
    return queries
        .read(who, request -> new DueWithNobody(request).by(appointment, day))
        .orElseGet(() -> new Lists.Left(List.of(), List.of()));
  }

  /** Cases open to whoever asks, about somebody who seems to be the one whom these facts name. */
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

  /** The cases, newest first, whose reference begins with the text. */
  public Lists.Page<Lists.CaseRow> cases(Who who, String text, int page) {
    return queries
        .read(who, request -> new WorkLists(request).cases(text, page))
        .orElseGet(WorkLists::noCases);
  }

  /** The same with the mark from which on it is read what changes after this. */
  public Lists.Marked<Lists.Page<Lists.CaseRow>> casesFrom(Who who, String text, int page) {
    return queries
        .read(who, request -> new WorkLists(request).marked(text, page))
        .orElseGet(() -> new Lists.Marked<>(WorkLists.noCases(), "0", false));
  }

  /**
   * The cases that changed since a mark was answered. Nothing is missed: what is written meanwhile
   * comes with the next mark.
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
   * The cases as a spreadsheet.
   *
   * @param text how their reference begins; empty: any
   * @param found the references of those that were found in another way; empty: all
   */
  public ListFile casesFile(Who who, String text, List<String> found) {
    return new ListFile("cases-" + today(), new CaseSheet(queries, who, text, found));
  }

  /** What is due as a spreadsheet, in whichever case or outside any. */
  public ListFile dueFile(Who who, Lists.Wanted which) {
    return new ListFile("deadlines-" + today(), new DueSheet(queries, who, which));
  }

  private LocalDate today() {
    return Civil.dayOf(queries.now());
  }

  /** The meetings of the last month and of the year ahead. */
  public List<Lists.MeetingRow> meetings(Who who) {
    return queries.read(who, request -> new WorkLists(request).meetings()).orElse(List.of());
  }
}
