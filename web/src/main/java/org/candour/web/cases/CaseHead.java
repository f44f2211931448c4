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
 * What stands on top of every page of a case.
 *
 * @param who whom it is about; empty while no name is known. It never stands in the title, which a
 *     browser keeps
 * @param mistake that it was opened by mistake; empty words where it was meant
 * @param erased the day on which it was erased as past its time; empty where it was not
 * @param setAside where the business unit closes it as that; empty where it cannot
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
   * That the case was opened by mistake.
   *
   * @param says what that comes to; empty where the case was meant
   * @param why how it came to it
   * @param instead the reference of the case that it was opened beside; empty for none
   * @param href where that is; empty where it does not open for whoever looks
   * @param takeBack where the business unit takes it back; empty for others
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
   * The head with one of its tabs open: empty, {@code /steps}, {@code /timeline}, {@code /history},
   * {@code /actions}, {@code /files}, {@code /scrutiny} or {@code /readings}.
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

  /** The same with a link to the case that it was opened beside, if that opens. */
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

  /** Who has opened it is for those to see who answer for that. */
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

  /** The case, on its tabs; on its own page its reference, when the title does not hold it. */
  private static String caption(CaseView view, String open) {
    boolean holds = view.title().contains(view.reference());
    return open.isEmpty() ? holds ? "" : "Case " + view.reference() : name(view);
  }

  private static Link tab(String text, String base, String path, String open) {
    return new Link(text, base + path, path.equals(open));
  }

  /** What the case is called, with its reference and the initials of whom it is about. */
  public static String name(CaseView view) {
    String initials = WhoItIsAbout.of(view.assessment().facts()).initials();
    return (view.title().contains(view.reference())
            ? view.title()
            : view.title() + ", " + view.reference())
        + (initials.isEmpty() ? "" : " (" + initials + ")");
  }

  /** Where somebody goes who has to declare something before anything of the case is shown. */
  static Response declareFirst(Caller caller, CaseView view, @Nullable String done) {
    String before = done == null ? "" : "?done=" + Addresses.encoded(done);
    return Pages.goTo(address(caller, view.reference()) + "/declare" + before);
  }

  /** The address of a case. */
  public static String address(Caller caller, String reference) {
    return Addresses.of("p", caller.who().partnership().value(), "cases", reference);
  }

  /**
   * Where the steps of a review are done, or the duties of the case itself where no review is
   * named, below the address of the case.
   */
  public static String steps(String base, String review) {
    return base
        + (review.equals(ReviewType.OF_CASE)
            ? Addresses.of("duties")
            : Addresses.of("reviews", review, "steps"));
  }

  /** The frame of a page about a case, below the list of cases. */
  public static Page page(Caller caller, String title) {
    return Page.of(caller, MenuSection.CASES, title).under(list(caller));
  }

  /** The frame of a page below the page of a case. */
  public static Page below(CaseView view, String title) {
    return below(view.caller(), view.reference(), view.title(), title);
  }

  /** The same where the case is at hand by its title alone. */
  public static Page below(Caller caller, String reference, String caseTitle, String title) {
    return Page.of(caller, MenuSection.CASES, title)
        .under(list(caller), Link.to(caseTitle, address(caller, reference)));
  }

  private static Link list(Caller caller) {
    return Link.to("Cases", Addresses.of("p", caller.who().partnership().value(), "cases"));
  }
}
