package org.candour.deploy.health;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.deploy.check.CheckResult;
import org.candour.deploy.jobs.PeriodicJob;
import org.eclipse.microprofile.config.Config;

/**
 * Tries the OIDC provider regularly, so that a sign-in outage shows in the metrics. It does not
 * affect readiness: users who are signed in can carry on, and every node would fail together.
 */
@SingletonBean
public class SignInCheckJob extends PeriodicJob {
  private static final Logger LOG = Logger.getLogger(SignInCheckJob.class.getName());
  private static final String ISSUER = "issuer";
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  private final SignInCheck check;
  private final Map<String, Boolean> results = new ConcurrentHashMap<>();
  private volatile CompletableFuture<?> running = CompletableFuture.completedFuture(null);

  @Inject
  public SignInCheckJob(Config config) {
    this(new SignInCheck(name -> config.getOptionalValue(name, String.class)));
  }

  SignInCheckJob(SignInCheck check) {
    super("sign-in-check", INTERVAL, Duration.ZERO);
    this.check = check;
  }

  @Override
  public boolean isEnabled() {
    return check.hasProvider();
  }

  @Override
  public void run() {
    if (running.isDone()) {
      running = start();
    }
  }

  /** Uses a thread of its own, so that a provider that hangs is reported when the time is up. */
  CompletableFuture<Void> start() {
    return CompletableFuture.supplyAsync(check::availability, SignInCheckJob::inBackground)
        .orTimeout(INTERVAL.toSeconds(), TimeUnit.SECONDS)
        .exceptionally(
            cause -> CheckResult.failure("The provider cannot be tried", cause, "Check its log."))
        .thenAccept(this::record);
  }

  /** Returns whether the provider worked when it was last tried, or nothing before that. */
  Map<String, Boolean> results() {
    return Map.copyOf(results);
  }

  private void record(CheckResult result) {
    boolean wasDown = Boolean.FALSE.equals(results.put(ISSUER, !result.failed()));
    if (result.failed() && !wasDown) {
      LOG.warning(() -> "No one can sign in. " + result.message());
    } else if (!result.failed() && wasDown) {
      LOG.info("The OIDC provider is answering again");
    }
  }

  private static void inBackground(Runnable work) {
    Thread thread = new Thread(work, "sign-in-check");
    thread.setDaemon(true);
    thread.start();
  }
}
