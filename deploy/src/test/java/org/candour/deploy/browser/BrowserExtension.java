package org.candour.deploy.browser;

import org.candour.deploy.launch.ProcessScopedResource;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.launch.SharedService;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that provides one browser for all browser tests, and one running service for
 * those without their own.
 */
final class BrowserExtension implements BeforeAllCallback {
  private static final ProcessScopedResource<Chromium> CHROMIUM =
      new ProcessScopedResource<>(Chromium::start);

  @Override
  public void beforeAll(ExtensionContext context) {
    CHROMIUM.get();
  }

  static RunningService service() {
    return SharedService.get();
  }

  static Chromium chromium() {
    return CHROMIUM.get();
  }
}
