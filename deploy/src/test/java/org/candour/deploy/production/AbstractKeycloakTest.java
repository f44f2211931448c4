package org.candour.deploy.production;

import com.google.gson.JsonParser;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.ArrayList;
import java.util.List;
import org.candour.deploy.browser.AccessibilityChecker;
import org.candour.deploy.browser.BrowserTest;
import org.candour.deploy.browser.BrowserUser;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Drives Keycloak's pages in browsers that are the size of a phone by default. */
@Tag("keycloak")
@ExtendWith(KeycloakBackedService.Resolver.class)
abstract class AbstractKeycloakTest {
  static final String PASSWORD = "an invented pass phrase";
  static final String HOME = "/p/" + KeycloakBackedService.PARTNERSHIP;

  final KeycloakBackedService service;
  final KeycloakServer keycloak;
  private final List<BrowserContext> browsers = new ArrayList<>();

  AbstractKeycloakTest(KeycloakBackedService service) {
    this.service = service;
    this.keycloak = service.signIn();
  }

  @AfterEach
  void closeBrowsers() {
    browsers.forEach(BrowserContext::close);
  }

  Page browser() {
    return browser(true);
  }

  Page browser(boolean scripts) {
    return open(
        new Browser.NewContextOptions()
            .setViewportSize(375, 667)
            .setIsMobile(true)
            .setJavaScriptEnabled(scripts));
  }

  Page open(Browser.NewContextOptions options) {
    options.setBaseURL(service.address().toString()).setLocale("en-GB");
    BrowserContext context = service.chromium().browser().newContext(options);
    context.setDefaultTimeout(60_000);
    browsers.add(context);
    return context.newPage();
  }

  static void press(Page page, String button) {
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button)).first().click();
  }

  static void submit(Page page, String field, String value) {
    page.locator("#" + field).fill(value);
    page.locator("#" + field).press("Enter");
  }

  static void expect(Page page, String text) {
    page.getByText(text).first().waitFor();
  }

  static void check(Page page, String screenshot) {
    BrowserTest.screenshot(page, screenshot);
    AccessibilityChecker.assertNoViolations(page);
  }

  static void enterAddress(Page page, String address) {
    page.navigate("/sign-in/go");
    submit(page, "username", address);
  }

  Page signInWithPassword(String address, String password) {
    Page page = browser();
    page.navigate("/sign-in/go");
    page.locator("#username").fill(address);
    submit(page, "password", password);
    return page;
  }

  Page manager() {
    Page page = signInWithPassword("ann@example.org", PASSWORD);
    submit(page, "otp", AuthenticatorApp.OF_TEST_USERS.code());
    page.waitForURL("**/work");
    return page;
  }

  static void invite(Page manager, String name, String address) {
    manager.navigate(HOME + "/people/invite");
    BrowserUser form = new BrowserUser(manager, KeycloakBackedService.PARTNERSHIP);
    form.answer("address", address);
    form.answer("name", name);
    form.answer("what", "Detective Inspector, Thames Valley Police");
    press(manager, "Continue");
    press(manager, "Send invitation");
  }

  static AuthenticatorApp setUpApp(Page page) {
    AuthenticatorApp app = new AuthenticatorApp(page.locator("#totpSecret").inputValue());
    submit(page, "totp", app.code());
    return app;
  }

  static void choosePassword(Page page, String password) {
    page.locator("#password-new").fill(password);
    submit(page, "password-confirm", password);
  }

  static List<String> saveRecoveryCodes(Page page) {
    page.getByText("I have saved them").waitFor();
    List<String> codes = page.locator("#recovery-codes li").allInnerTexts();
    press(page, "I have saved them");
    return codes;
  }

  static void addPasskeyDevice(Page page) {
    CDPSession device = page.context().newCDPSession(page);
    device.send("WebAuthn.enable");
    device.send(
        "WebAuthn.addVirtualAuthenticator",
        JsonParser.parseString(
                "{options: {protocol: ctap2, transport: internal, hasResidentKey: true, hasUserVerification: true, isUserVerified: true}}")
            .getAsJsonObject());
    page.onDialog(dialog -> dialog.accept("Laptop"));
  }

  /** Starts from the sign-in page, and ends after the emailed code. */
  Page startByEmail(Page page, String address) {
    page.navigate("/sign-in/go");
    page.getByText("finish setting one up").click();
    submit(page, "email", address);
    submit(page, "code", service.codeSentTo(address));
    return page;
  }

  /** Starts from an invitation, and ends after the emailed code. */
  Page startByLink(Page page, String link, String address) {
    page.navigate(link);
    press(page, "Continue");
    press(page, "Send the code");
    submit(page, "code", service.codeSentTo(address));
    return page;
  }
}
