package org.candour.deploy.browser;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.candour.deploy.launch.ProcessScopedResource;
import org.candour.deploy.launch.SharedService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * The base class of browser tests. It opens pages of the running service in a browser that is not
 * signed in. Each test has its own cookies, but all share one service and its data.
 */
@Tag("browser")
public abstract class BrowserTest {
  private static final double PATIENCE = 60_000;
  private static final ProcessScopedResource<Chromium> CHROMIUM =
      new ProcessScopedResource<>(Chromium::start);

  private final List<BrowserContext> opened = new ArrayList<>();

  /** Returns the base URL of the service. */
  protected static URI baseUrl() {
    return SharedService.get().baseUrl();
  }

  /** Returns the service's log output. */
  protected static String log() {
    return SharedService.get().log();
  }

  /** Opens a page at desktop width. */
  protected Page page() {
    return open(new Browser.NewContextOptions().setViewportSize(1280, 900));
  }

  /** Opens a page at the width of a small phone. */
  protected Page narrowPage() {
    return open(new Browser.NewContextOptions().setViewportSize(375, 800));
  }

  /** Opens a page with JavaScript disabled. */
  protected Page pageWithoutJavaScript() {
    return open(
        new Browser.NewContextOptions().setViewportSize(1280, 900).setJavaScriptEnabled(false));
  }

  /** Saves a full-page screenshot in {@code target/screenshots}, if screenshots are enabled. */
  public static void screenshot(Page page, String name) {
    if (Boolean.getBoolean("candour.screenshots")) {
      page.screenshot(
          new Page.ScreenshotOptions()
              .setPath(Path.of("target/screenshots", name + ".png"))
              .setFullPage(true));
    }
  }

  /** Fails with every accessibility violation found. The page must have JavaScript enabled. */
  protected void assertAccessible(Page page) {
    AccessibilityChecker.assertNoViolations(page);
  }

  /** Also saves a screenshot under this name. */
  protected void assertAccessible(Page page, String name) {
    assertAccessible(page);
    screenshot(page, name);
  }

  protected static BrowserUser signedIn(Page page, String partnership, String name) {
    BrowserUser user = new BrowserUser(page, partnership);
    user.signInAs(name);
    return user;
  }

  @AfterEach
  void closePages() {
    opened.forEach(BrowserContext::close);
  }

  /** Opens a page at desktop width on a service other than the shared one. */
  protected Page pageOf(URI service) {

    return open(new Browser.NewContextOptions().setViewportSize(1280, 900), service);
  }

  private Page open(Browser.NewContextOptions options) {
    return open(options, baseUrl());
  }

  private Page open(Browser.NewContextOptions options, URI service) {
    BrowserContext context =
        CHROMIUM
            .get()
            .browser()
            .newContext(
                options
                    .setBaseURL(service.toString())
                    .setLocale("en-GB")
                    .setTimezoneId("Europe/London"));
    context.setDefaultTimeout(PATIENCE);
    opened.add(context);
    return context.newPage();
  }
}
