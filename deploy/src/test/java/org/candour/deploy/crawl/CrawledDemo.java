package org.candour.deploy.crawl;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.deploy.launch.JavaCommand;
import org.candour.deploy.launch.MailingDemo;
import org.candour.deploy.launch.ProcessScopedResource;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.launch.TestScope;
import org.candour.deploy.webhooks.FakeWebhookReceiver;

/**
 * The demo on which a crawl runs. Starting and warming up a service costs as much as a short crawl,
 * so the short canary test leaves its demo to the isolation crawl. That one changes policies,
 * people and calendars, and leaves its demo to no one. In any other order each starts its own.
 */
final class CrawledDemo implements AutoCloseable {
  private static final ProcessScopedResource<FakeWebhookReceiver> WEBHOOKS =
      new ProcessScopedResource<>(CrawledDemo::startReceiver);

  /** Stops a demo that no crawl has taken over. */
  private static final ProcessScopedResource<CrawledDemo> SPARE =
      new ProcessScopedResource<>(CrawledDemo::new);

  private Optional<MailingDemo> left = Optional.empty();

  private CrawledDemo() {}

  /** Returns the only address to which a crawled demo may send webhooks. */
  static URI webhookReceiver() {
    return WEBHOOKS.get().url();
  }

  static MailingDemo forCanaries() {
    List<String> options = TestScope.WHOLE ? JavaCommand.LONG_RUNNING : JavaCommand.FAST_STARTUP;
    return MailingDemo.start("crawled-home", settings(), options);
  }

  /** The other scenarios appoint people across the partnerships that the isolation crawl uses. */
  static void leave(MailingDemo demo) {
    if (TestScope.WHOLE) {
      demo.close();
    } else {
      SPARE.get().left = Optional.of(demo);
    }
  }

  /** Returns the canary test's demo, if it has left one that is still unused. */
  static Optional<MailingDemo> takeOver() {
    CrawledDemo spare = SPARE.get();
    Optional<MailingDemo> demo = spare.left;
    spare.left = Optional.empty();
    return demo;
  }

  /** Starts a demo that sends neither email nor webhooks. */
  static RunningService withoutMail() {
    return RunningService.demo(settings());
  }

  private static Map<String, String> settings() {
    return Map.of(
        "CANDOUR_LOG_FORMAT", "json", "CANDOUR_CALLBACKS_INSIDE", webhookReceiver().getHost());
  }

  private static FakeWebhookReceiver startReceiver() {
    try {
      return FakeWebhookReceiver.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    left.ifPresent(MailingDemo::close);
  }
}
