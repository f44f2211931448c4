package org.candour.web.common;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;

/**
 * View model for the layout shared by all pages. Absent texts are empty strings.
 *
 * @param title the page title, without the service name
 * @param failed whether the page reports errors, which adds a prefix to the title
 * @param policy the URL of the partnership's policy page
 * @param contact the user, if they are an agency contact
 * @param banner the flash message for the notification banner
 * @param closed whether the partnership is closed and so read-only
 * @param unheld the work on this page that no one can do
 */
public record Page(
    String title,
    boolean failed,
    String partnership,
    String home,
    String policy,
    String user,
    Optional<TenantUser> contact,
    List<Link> menu,
    List<Link> crumbs,
    String banner,
    boolean closed,
    List<UnheldWarning> unheld) {
  public static final CsrfField NO_FORM = new CsrfField("csrf", "");

  public Page {
    menu = List.copyOf(menu);
    crumbs = List.copyOf(crumbs);
  }

  /** Creates the layout for a page outside any partnership. */
  public static Page plain(String title) {
    return new Page(
        title,
        false,
        "",
        "/",
        "",
        "",
        Optional.empty(),
        List.of(),
        List.of(),
        "",
        false,
        List.of());
  }

  /** Creates the layout for a partnership page in the given menu section. */
  public static Page of(Caller caller, MenuSection section, String title) {
    String base = Urls.inPartnership(caller);
    return new Page(
        title,
        false,
        caller.framework().name(),
        base + MenuSection.WORK.path(),
        base + MenuSection.POLICY.path(),
        caller.name(),
        Optional.of(caller.user()).filter(user -> caller.role() == PrimaryRole.AGENCY_CONTACT),
        new Menu(base, section).links(caller),
        List.of(),
        "",
        caller.closed(),
        List.of());
  }

  /** Whether the user is an agency contact, who is shown no rule references or search box. */
  public boolean agencyContact() {
    return contact.isPresent();
  }

  /** Returns the URL of the partnership's calendar of non-working days. */
  public String calendar() {
    return besideHome("/calendar");
  }

  /** Returns the URL of the calendar of meetings and time limits. */
  public String monthAhead() {
    return besideHome("/meetings/month-ahead");
  }

  /** Returns the URL of the case search. */
  public String find() {
    return besideHome("/cases");
  }

  /** Returns the URL of the user's email preferences. */
  public String mail() {
    return besideHome("/mail");
  }

  /** Returns the URL of the user's account page. */
  public String account() {
    return besideHome(MenuSection.ACCOUNT.path());
  }

  /** Returns the URL of the partnership's privacy notice or, outside one, of the general notice. */
  public String privacy() {
    return partnership.isEmpty() ? PublicFrame.GENERAL_PRIVACY : besideHome("/privacy");
  }

  private String besideHome(String path) {
    String work = MenuSection.WORK.path();
    return home.endsWith(work) ? home.substring(0, home.length() - work.length()) + path : home;
  }

  /** Returns a copy with no menu or breadcrumbs, for a user who has only this page to deal with. */
  public Page withoutNavigation() {
    return with(failed, List.of(), List.of(), banner);
  }

  /** Returns a copy whose menu omits a section, unless the page is in it. */
  public Page withoutMenuItem(MenuSection section) {
    String href = besideHome(section.path());
    List<Link> rest =
        menu.stream().filter(link -> link.active() || !link.href().equals(href)).toList();
    return with(failed, rest, crumbs, banner);
  }

  /** Returns a copy with these breadcrumbs. */
  public Page withBreadcrumbs(Link... above) {
    return with(failed, menu, List.of(above), banner);
  }

  /** Returns a copy with the error state set. */
  public Page failing(boolean fails) {
    return with(fails, menu, crumbs, banner);
  }

  /** Returns a copy with this flash message. */
  public Page withBanner(String done) {
    return with(failed, menu, crumbs, done);
  }

  /** Returns a copy that warns of work that no one can do. */
  public Page withUnheld(List<UnheldWarning> warnings) {
    return new Page(
        title,
        failed,
        partnership,
        home,
        policy,
        user,
        contact,
        menu,
        crumbs,
        banner,
        closed,
        warnings);
  }

  public boolean bannerIsWarning() {
    return FlashMessage.isWarning(banner());
  }

  private Page with(boolean failed, List<Link> menu, List<Link> crumbs, String banner) {
    return new Page(
        title,
        failed,
        partnership,
        home,
        policy,
        user,
        contact,
        menu,
        crumbs,
        banner,
        closed,
        unheld);
  }
}
