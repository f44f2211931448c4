package org.candour.web.cases;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.casework.request.Caller;
import org.candour.criteria.WhoItIsAbout;
import org.candour.engine.progress.OpenedByMistake;
import org.candour.engine.progress.ReviewStanding;
import org.candour.journal.Happening.Corrected;
import org.candour.pathway.ReviewType;
import org.candour.time.Civil;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/**
 * The header shown on every page of a case.
 *
 * @param who the subject of the case; empty until a name is known. Never put in the page title,
 *     which browsers store
 * @param mistake the notice that the case was opened by mistake; its strings are empty otherwise
 * @param erased the date on which the case was erased at the end of its retention period; empty if
 *     it was not
 * @param setAside the URL where the business unit closes it as opened by mistake; empty if
 *     unavailable
 */
public record CaseHead(
    String reference,
    String title,
    String who,
    String caption,
    List<String> types,
    String base,
    List<Link> tabs,
    Mistake mistake,
    String erased,
    String setAside) {

  /**
   * The notice that a case was opened by mistake.
   *
   * @param says the notice text; empty if the case was not opened by mistake
   * @param why the reason given
   * @param instead the reference of the case that it duplicates; empty if there is none
   * @param href the URL of that case; empty if the user has no access to it
   * @param takeBack the URL where the business unit withdraws the notice; empty for other users
   */
  public record Mistake(String says, String why, String instead, String href, String takeBack) {
    static Mistake of(CaseView view, String base) {
      return view.assessment()
          .mistake()
          .map(
              its ->
                  new Mistake(
                      says(its),
                      why(view, its),
                      its.instead().orElse(""),
                      "",
                      takeBack(view, base, its)))
          .orElseGet(() -> new Mistake("", "", "", "", ""));
    }

    private static String takeBack(CaseView view, String base, OpenedByMistake its) {
      return view.caller().runs() && view.erased().isEmpty()
          ? base
              + Addresses.of("history", Long.toString(its.place()), "correct")
              + "?field="
              + Corrected.WITHDRAWN
          : "";
    }

    private static String says(OpenedByMistake its) {
      return "This case was opened by mistake. It was closed on "
          + its.when().words()
          + ", stays in the record and is owed nothing.";
    }

    private static String why(CaseView view, OpenedByMistake its) {
      return view.history().stream()
          .filter(entry -> entry.place() == its.place())
          .flatMap(entry -> Stream.ofNullable(entry.what().answers().get("reason")))
          .map(reason -> reason.open().words())
          .findFirst()
          .orElse("");
    }
  }

  /**
   * Builds the header with one tab active: empty, {@code /steps}, {@code /timeline}, {@code
   * /history}, {@code /actions}, {@code /files}, {@code /scrutiny} or {@code /readings}.
   */
  public static CaseHead of(CaseView view, String open) {
    Caller caller = view.caller();
    String base = address(caller, view.reference());
    return new CaseHead(
        view.reference(),
        view.title(),
        WhoItIsAbout.of(view.assessment().facts()).words(),
        caption(view, open),
        view.assessment().reviews().stream()
            .map(ReviewStanding::type)
            .map(t -> t.name())
            .distinct()
            .toList(),
        base,
        view.isLimited() ? limitedTabs(base, open) : tabs(caller, base, open),
        Mistake.of(view, base),
        view.erased().map(Civil::words).orElse(""),
        caller.runs() && view.assessment().mistake().isEmpty() ? base + "/set-aside" : "");
  }

  /** Returns a copy that links to the duplicated case, if the user has access to it. */
  CaseHead leadingOn(Predicate<String> opens) {
    boolean leads = !mistake.instead().isEmpty() && opens.test(mistake.instead());
    String cases = base.substring(0, base.lastIndexOf('/'));
    return leads
        ? new CaseHead(
            reference,
            title,
            who,
            caption,
            types,
            base,
            tabs,
            new Mistake(
                mistake.says(),
                mistake.why(),
                mistake.instead(),
                cases + Addresses.of(mistake.instead()),
                mistake.takeBack()),
            erased,
            setAside)
        : this;
  }

  private static List<Link> limitedTabs(String base, String open) {
    return List.of(
        tab("Case", base, "", open),
        tab("History", base, "/history", open),
        tab("Actions", base, "/actions", open),
        tab("Files", base, "/files", open));
  }

  /** Returns the tabs. The access log tab is shown only to users who may see the log. */
  private static List<Link> tabs(Caller caller, String base, String open) {
    List<Link> tabs =
        List.of(
            tab("Case", base, "", open),
            tab("All steps", base, "/steps", open),
            tab("Timeline", base, "/timeline", open),
            tab("History", base, "/history", open),
            tab("Actions", base, "/actions", open),
            tab("Files", base, "/files", open),
            tab("Scrutiny", base, "/scrutiny", open),
            tab("Who has opened it", base, "/readings", open));
    return caller.seesReadings() ? tabs : tabs.subList(0, tabs.size() - 1);
  }

  /**
   * Returns the case's name on a tab. On the overview, returns its reference unless the title
   * contains it.
   */
  private static String caption(CaseView view, String open) {
    boolean holds = view.title().contains(view.reference());
    return open.isEmpty() ? holds ? "" : "Case " + view.reference() : name(view);
  }

  private static Link tab(String text, String base, String path, String open) {
    return new Link(text, base + path, path.equals(open));
  }

  /** Returns the case's display name, with its reference and the subject's initials. */
  public static String name(CaseView view) {
    String initials = WhoItIsAbout.of(view.assessment().facts()).initials();
    return (view.title().contains(view.reference())
            ? view.title()
            : view.title() + ", " + view.reference())
        + (initials.isEmpty() ? "" : " (" + initials + ")");
  }

  /** Redirects a user who must make declarations before seeing the case. */
  static Response declareFirst(Caller caller, CaseView view, @Nullable String done) {
    String before = done == null ? "" : "?done=" + Addresses.encoded(done);
    return Pages.goTo(address(caller, view.reference()) + "/declare" + before);
  }

  /** Returns the URL of a case. */
  public static String address(Caller caller, String reference) {
    return Addresses.of("p", caller.who().partnership().value(), "cases", reference);
  }

  /**
   * Returns the URL, below the case's, of a review's steps, or of the case's own duties if no
   * review is named.
   */
  public static String steps(String base, String review) {
    return base
        + (review.equals(ReviewType.OF_CASE)
            ? Addresses.of("duties")
            : Addresses.of("reviews", review, "steps"));
  }

  /** Returns the layout of a case page, with the case list as its parent. */
  public static Page page(Caller caller, String title) {
    return Page.of(caller, MenuSection.CASES, title).under(list(caller));
  }

  /** Returns the layout of a subpage of a case. */
  public static Page below(CaseView view, String title) {
    return below(view.caller(), view.reference(), view.title(), title);
  }

  /** Returns the layout of a subpage when only the case's reference and title are available. */
  public static Page below(Caller caller, String reference, String caseTitle, String title) {
    return Page.of(caller, MenuSection.CASES, title)
        .under(list(caller), Link.to(caseTitle, address(caller, reference)));
  }

  private static Link list(Caller caller) {
    return Link.to("Cases", Addresses.of("p", caller.who().partnership().value(), "cases"));
  }
}
