package org.candour.deploy.admin;

import jakarta.inject.Inject;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredPartnership;
import org.candour.application.people.InitialAppointmentService;
import org.candour.application.people.admin.TenantProvisioner;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.proof.ByteString;

/**
 * Provisions a partnership: its row, its bundled framework, a working calendar with no closures,
 * and its first people. Anything that already exists is left unchanged.
 */
@SingletonBean
public class PartnershipProvisioner {
  private static final Logger LOG = Logger.getLogger(PartnershipProvisioner.class.getName());

  private final Map<PartnershipId, Framework> parsed = new ConcurrentHashMap<>();
  private final Store store;
  private final PolicyTextService policies;
  private final InstantSource clock;
  private final InitialAppointmentService initialAppointments;

  @Inject
  public PartnershipProvisioner(
      Store store,
      PolicyTextService policies,
      InstantSource clock,
      InitialAppointmentService initialAppointments) {
    this.store = store;
    this.policies = policies;
    this.clock = clock;
    this.initialAppointments = initialAppointments;
  }

  /** For use outside the application server, in tests and commands. */
  public PartnershipProvisioner(Store store, PolicyTextService policies, InstantSource clock) {
    this(
        store,
        policies,
        clock,
        new InitialAppointmentService(store, new ReferenceDataCache(policies), clock));
  }

  /** Returns the partnerships that have a bundled framework. */
  public Set<PartnershipId> bundled() {
    return policies.bundled().keySet().stream()
        .map(PartnershipId::new)
        .collect(Collectors.toCollection(() -> new TreeSet<>(BY_ID)));
  }

  /** Returns the partnerships already provisioned. */
  public List<PartnershipId> all() {
    return store.inTransactionWithRetry(tx -> tx.partnerships().all()).stream()
        .map(StoredPartnership::id)
        .toList();
  }

  private static final Comparator<PartnershipId> BY_ID = Comparator.comparing(PartnershipId::value);

  /** Returns the partnership's bundled framework. */
  public Framework framework(PartnershipId partnership) {
    return parsed.computeIfAbsent(partnership, id -> policies.framework(text(id)));
  }

  private ByteString text(PartnershipId partnership) {
    return Optional.ofNullable(policies.bundled().get(partnership.value()))
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "No framework is bundled for “"
                        + partnership
                        + "”. Available: "
                        + String.join(", ", new TreeSet<>(policies.bundled().keySet()))
                        + "."));
  }

  /** Provisions the partnership unless it exists. Returns true if it was created. */
  public boolean open(PartnershipId partnership) {
    ByteString text = text(partnership);
    Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
    return store.inTransactionWithRetry(
        tx -> {
          boolean open = tx.partnerships().find(partnership).isPresent();
          if (!open) {
            TenantProvisioner.open(tx, partnership, framework(partnership), text, now);
          }
          return !open;
        });
  }

  /** Provisions a partnership from a template unless it exists. Returns true if it was created. */
  public boolean openFromTemplate(String template, TemplateParameters parameters) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
    return store.inTransactionWithRetry(
        tx -> {
          boolean open = tx.partnerships().find(parameters.partnership()).isPresent();
          if (!open) {
            TenantProvisioner.openFromTemplate(tx, policies, template, parameters, now);
          }
          return !open;
        });
  }

  /**
   * Makes the configured appointments from today, or from the framework's start date if later.
   * Applies only while the partnership has no administrator, and never appoints a person twice.
   */
  public boolean appoint(PartnershipId partnership, List<InitialAppointment> holders) {
    LocalDate today = LondonTime.dayOf(clock.instant());
    LocalDate begins = framework(partnership).inForceFrom();
    return appoint(partnership, holders, begins.isAfter(today) ? begins : today);
  }

  /** Makes the configured appointments from the given date. */
  public boolean appoint(
      PartnershipId partnership, List<InitialAppointment> holders, LocalDate from) {
    return initialAppointments.appoint(
        partnership, holders.stream().map(h -> h.firstFrom(from)).toList());
  }

  /**
   * Writes into the journals the appointments that an earlier release kept without them. It leaves
   * every policy alone: a newer bundled version is only offered, as a draft.
   */
  public void upgrade() {
    all().forEach(this::upgrade);
  }

  /** Catches errors, so that a framework that no longer loads affects only its own partnership. */
  private void upgrade(PartnershipId partnership) {
    try {
      initialAppointments.backfillJournal(partnership);
    } catch (IllegalArgumentException e) {
      LOG.log(Level.SEVERE, e, () -> "Cannot load the framework of " + partnership);
    }
  }
}
