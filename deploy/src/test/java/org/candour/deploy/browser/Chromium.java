package org.candour.deploy.browser;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Debian's headless Chromium, which needs half the CPU of the full browser. {@code
 * CANDOUR_CHROMIUM} selects another executable. No browser is ever downloaded.
 */
public record Chromium(Playwright playwright, Browser browser) implements AutoCloseable {
  private static final List<String> FLAGS =
      List.of(
          "--disable-gpu",
          "--disable-quic",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync");

  private static final Path FONTS = Path.of("src/test/resources/fonts.conf").toAbsolutePath();

  private static Path program() {
    String name = System.getenv().getOrDefault("CANDOUR_CHROMIUM", "chromium-headless-shell");
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
        .map(folder -> Path.of(folder).resolve(name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException("The browser tests need " + name + ". Install it."));
  }

  public static Chromium start() {
    Path program = program();
    Playwright playwright =
        Playwright.create(
            new Playwright.CreateOptions()
                .setEnv(
                    Map.of(
                        "PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD",
                        "1",
                        "FONTCONFIG_FILE",
                        FONTS.toString())));
    return new Chromium(
        playwright,
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(program)
                    .setArgs(FLAGS)
                    // required to start it as root
                    .setChromiumSandbox(!System.getProperty("user.name").equals("root"))
                    .setTimeout(120_000)));
  }

  @Override
  public void close() {
    browser.close();
    playwright.close();
  }
}
