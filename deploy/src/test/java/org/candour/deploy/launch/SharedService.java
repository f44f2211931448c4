package org.candour.deploy.launch;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;

/**
 * A JUnit parameter resolver that shares one running demo among all tests that request it. Starting
 * and warming up a service costs as much as a crawl, so the short suite has only this one, with the
 * mail server and webhooks that the crawls need. The long tests share one that sends neither.
 */
public final class SharedService extends TypeBasedParameterResolver<RunningService> {
  private static final ProcessScopedResource<RunningService> WITHOUT_MAIL =
      new ProcessScopedResource<>(() -> RunningService.demo(monitored()));
  private static final ProcessScopedResource<MailingDemo> WITH_MAIL =
      new ProcessScopedResource<>(SharedService::startWithMail);

  public static RunningService get() {
    return TestScope.WHOLE ? WITHOUT_MAIL.get() : withMail().service();
  }

  public static MailingDemo withMail() {
    return WITH_MAIL.get();
  }

  /** Returns the demo to a test that changes its policies and people. No other test gets it. */
  public static MailingDemo takeOver() {
    return WITH_MAIL.takeOver();
  }

  private static MailingDemo startWithMail() {
    Map<String, String> settings = new HashMap<>(monitored());
    settings.put("CANDOUR_CALLBACKS_INSIDE", "127.0.0.1");
    MailingDemo demo = MailingDemo.start("demo-home", settings, JavaCommand.FAST_STARTUP);
    new DatabaseClient(demo.service().home())
        .query("set global innodb_flush_log_at_trx_commit = 0");
    return demo;
  }

  private static Map<String, String> monitored() {
    String port = Integer.toString(RunningService.freePort());
    return Map.of(RunningService.METRICS, port, "CANDOUR_LOG_FORMAT", "json");
  }

  @Override
  public RunningService resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return get();
  }
}
