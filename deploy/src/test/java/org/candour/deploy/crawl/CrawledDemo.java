package org.candour.deploy.crawl;

import java.net.URI;
import java.util.Map;
import org.candour.deploy.launch.JavaCommand;
import org.candour.deploy.launch.MailingDemo;
import org.candour.deploy.launch.ProcessScopedResource;
import org.candour.deploy.launch.RunningService;
import org.candour.deploy.launch.SharedService;
import org.candour.deploy.launch.TestScope;
import org.candour.deploy.webhooks.FakeWebhookReceiver;

/**
 * The demo on which a crawl runs. The short crawls use the {@link SharedService}. Each whole crawl
 * starts its own, because the further scenarios appoint people across the partnerships.
 */
final class CrawledDemo {
  private static final ProcessScopedResource<FakeWebhookReceiver> WEBHOOKS =
      new ProcessScopedResource<>(FakeWebhookReceiver::start);

  private CrawledDemo() {}

  /** Returns the only address to which a crawled demo may send webhooks. */
  static URI webhookReceiver() {
    return WEBHOOKS.get().url();
  }

  static MailingDemo forCanaries() {
    return TestScope.WHOLE
        ? MailingDemo.start("crawled-home", settings(), JavaCommand.LONG_RUNNING)
        : SharedService.withMail();
  }

  /** That crawl changes policies, people and calendars, so no test uses its demo afterwards. */
  static RunningService forIsolation() {
    return TestScope.WHOLE ? RunningService.demo(settings()) : SharedService.takeOver().service();
  }

  private static Map<String, String> settings() {
    return Map.of(
        "CANDOUR_LOG_FORMAT", "json", "CANDOUR_CALLBACKS_INSIDE", webhookReceiver().getHost());
  }
}
