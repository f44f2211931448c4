package org.candour.deploy.start;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.candour.casework.Casework;
import org.candour.casework.record.AfterRestore;
import org.candour.casework.store.LostRace;
import org.candour.deploy.demonstration.Demonstration;
import org.candour.deploy.opening.PartnershipOpening;
import org.candour.framework.Framework;
import org.candour.tenancy.PartnershipId;
import org.eclipse.microprofile.config.Config;

/**
 * Runs at every start: provisions the configured partnerships that do not exist yet and starts
 * background jobs. In demo mode it provisions all bundled partnerships with demo users and cases.
 */
@ApplicationScoped
public class FirstStart {
  private static final Logger LOG = Logger.getLogger(FirstStart.class.getName());
  private static final int TIMES = 5;

  private final Config config;
  private final PartnershipOpening opening;
  private final Demonstration demonstration;
  private final Hourly hourly;
  private final Behind behind;
  private final Casework casework;
  private final AfterRestore restore;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected FirstStart() {
    this.config = null;
    this.opening = null;
    this.demonstration = null;
    this.hourly = null;
    this.behind = null;
    this.casework = null;
    this.restore = null;
  }

  @Inject
  public FirstStart(
      Config config,
      PartnershipOpening opening,
      Demonstration demonstration,
      Hourly hourly,
      Behind behind,
      Casework casework,
      AfterRestore restore) {
    this.config = config;
    this.opening = opening;
    this.demonstration = demonstration;
    this.hourly = hourly;
    this.behind = behind;
    this.casework = casework;
    this.restore = restore;
  }

  void atStart(@Observes @Initialized(ApplicationScoped.class) Object application) {
    if (restore.settle()) {
      LOG.info("the database was restored from a backup; the record says so");
    }
    opening.adopt();
    if (demonstration.on()) {
      demonstration.open();
    } else {
      openBesideOthers();
    }
    opening.all().forEach(this::derive);
    hourly.begin();
    behind.begin();
  }

  /**
   * Backfills the case access projection used by lists, for cases created by an earlier release.
   */
  private void derive(PartnershipId partnership) {
    try {
      int cases = casework.partnerships().deriveOpenings(partnership);
      if (cases > 0) {
        LOG.info(() -> "derived for " + partnership + " who may open " + cases + " cases");
      }
    } catch (RuntimeException e) {
      // an unreadable framework in one partnership must not stop the others
      LOG.log(Level.SEVERE, "who may open the cases of " + partnership + " was not derived", e);
    }
  }

  /**
   * Retries on a write conflict with another node that is starting, because provisioning takes
   * longer than the usual transaction retry window. Provisioning is idempotent.
   */
  private void openBesideOthers() {
    for (int left = TIMES; left > 1; left--) {
      try {
        open();
        return;
      } catch (LostRace e) {
        LOG.log(Level.FINE, "another node was first", e);
      }
    }
    open();
  }

  private void open() {
    list("candour.partnerships").stream()
        .map(PartnershipId::new)
        .filter(opening::open)
        .forEach(p -> LOG.info(() -> "opened " + p));
    list("candour.operators").stream()
        .map(Operators::of)
        .collect(Collectors.groupingBy(Operators::partnership))
        .forEach(this::appoint);
  }

  private void appoint(PartnershipId partnership, List<Operators> operators) {
    Framework framework = opening.framework(partnership);
    if (opening.appoint(
        partnership, operators.stream().map(one -> one.holding(framework)).toList())) {
      LOG.info(() -> "appointed the first people of " + partnership);
    }
  }

  private List<String> list(String name) {
    Optional<List<String>> values = config.getOptionalValues(name, String.class);
    return values.orElse(List.of()).stream().map(String::strip).filter(v -> !v.isEmpty()).toList();
  }
}
