package org.candour.deploy.browser;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads the demo's cases, meetings and registers, and changes none of them. */
@DisplayName("The pages after a decision and for ordinary business suit a phone and a keyboard:")
@Tag("long")
class AfterDecisionPagesIT extends AbstractPageSweep {
  private static final String REPORT = "/reviews/review-1/documents/review-report";
  private static final String RELEASE = "/reviews/review-1/publication/publication";

  @Test
  void reviewer_and_costs() {
    BrowserUser user = signedIn("mk-together", "Grace Adeyemi");
    String reviewer = demoCase(user, "Raymond Tolley") + "/reviewer";
    check(reviewer);
    checkAll(
        link("Add a candidate"),
        link("Appoint Howard Teale"),
        link("Record a cost or credit"),
        link("Send a written request"));

    user.signInAs("Miriam Aldous");
    checkAll("/p/mk-together/work", reviewer);
    check(link("Reply to request"));
  }

  @Test
  void report_and_comments() {
    BrowserUser user = signedIn("dudley", "Angela Dunn");
    String aCase = demoCase(user, "Doreen Ashcroft");
    checkAll(aCase + "/report", "/p/dudley/document-templates");

    user.signInAs("Celia Norris");
    check(aCase + REPORT);
    user.assertShows("This does not say who must act");
    check(aCase + "/reviews/review-1/steps/draft-report/do");

    user.signInAs("Jo Stanton");
    check(aCase + REPORT);
  }

  @Test
  void learning() {
    BrowserUser user = signedIn("dudley", "Angela Dunn");
    String tab = demoCase(user, "Kenneth Bolam") + "/learning";
    checkAll(
        "/p/dudley/learning",
        "/p/dudley/learning/shared",
        tab,
        tab + "?form=finding&review=review-1",
        tab + "?form=event&review=review-1");
    check("/survey/dudley/unknown", 410);
  }

  @Test
  void family_contact() {
    String contacts =
        demoCase(signedIn("mk-together", "Grace Adeyemi"), "Raymond Tolley") + "/contacts";
    checkAll(contacts, contacts + "/practitioner", contacts + "/lead");
    check(contacts + "/people/relative-1");
    checkAll(
        link("Tell the family the publication date"),
        link("Record a promise"),
        link("Close this promise"),
        link("Change contact details"));
  }

  @Test
  void publication() {
    BrowserUser user = signedIn("mk-together", "Grace Adeyemi");
    String prepared = demoCase(user, "Dennis Harcourt");
    String published = demoCase(user, "Maureen Oakes");
    checkAll(
        prepared + "/publication",
        prepared + RELEASE,
        published + "/publication",
        published + RELEASE + "/withdraw",
        "/p/mk-together/publications");
  }

  @Test
  void public_page() {
    check("/public/mk-together");
    checkAll(link("Adult Fern"), link("Community Safety Partnership"));
  }

  @Test
  void agenda_item() {
    signedIn("mk-together", "Grace Adeyemi");
    check("/p/mk-together/groups/csp");
    String item = link("Funding for night-time wardens");
    String meeting = item.substring(0, item.indexOf("/business/"));
    checkAll(meeting, meeting + "/add-item", meeting + "/public", item, item + "/papers");
  }

  @Test
  void registers() {
    signedIn("mk-together", "Grace Adeyemi");
    checkAll("/p/mk-together/overview", "/p/mk-together/overview/reviews");
    check("/p/mk-together/reports");
    check(
        page.locator("main li:has-text('Draft') a[href*='/annual-safeguarding-report/']")
            .first()
            .getAttribute("href"));
    check("/p/mk-together/business");
    String records = link("All records of the Assurance Group");
    check(link("Add business"));
    page.getByLabel("Assurance risk").check();
    page.getByLabel("Assurance risk").press("Enter");
    page.waitForURL("**/business/assurance-risk/open");
    check(records);
    check(link("Assurance risk register"));
    checkAll(link("Add to the register"), link("Too few health visitors"));
  }

  @Test
  void impact_checks() {
    String actions =
        demoCase(signedIn("mk-together", "Grace Adeyemi"), "Edith Varley") + "/actions";
    checkAll(actions, actions + "/recommendations/3", actions + "/2", actions + "/3");
    checkAll(link("Record the impact check"), link("Set the date and method"));
  }

  @Override
  void checkOpenPage() {
    super.checkOpenPage();
    softly.check(() -> KeyboardChecker.assertOperable(page));
  }
}
