package org.candour.deploy.demo;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.candour.api.people.auth.TokenIssuer;
import org.candour.application.Casework;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.TenantUser;
import org.candour.application.people.partnerships.PartnershipService;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.DemoSignIns;
import org.eclipse.microprofile.config.Config;

/**
 * Supplies the demo users and issues API tokens for them, which are verified like any other. Has no
 * users outside demo mode.
 */
@SingletonBean
public class DemoSignInProvider implements DemoSignIns {
  private static final Logger LOG = Logger.getLogger(DemoSignInProvider.class.getName());
  private static final String INQUORATE_MEETING = "inquorate-meeting";
  private static final List<Role> ROLES = bundledRoles();

  private final Config config;
  private final DemoSeeder seeder;
  private final PartnershipService partnerships;
  private final PartnershipProvisioner provisioner;
  private final DemoSeedingQueue queue;
  private final DemoInquorateMeeting meeting;

  @Inject
  public DemoSignInProvider(
      Config config,
      DemoSeeder seeder,
      PartnershipService partnerships,
      PartnershipProvisioner provisioner,
      DemoSeedingQueue queue,
      Casework casework) {
    this.config = config;
    this.seeder = seeder;
    this.partnerships = partnerships;
    this.provisioner = provisioner;
    this.queue = queue;
    this.meeting = new DemoInquorateMeeting(casework, seeder);
  }

  @Override
  public boolean demonstration() {
    return seeder.isEnabled();
  }

  @Override
  public List<Person> people() {
    if (!demonstration()) {
      return List.of();
    }
    // Read in this order, a partnership is in neither list only if seeding it has failed.
    List<PartnershipId> pending = queue.pending();
    List<PartnershipId> existing = provisioner.all();
    Stream<DemoUser> users =
        Stream.concat(
            DemoUser.all().stream(), DemoUser.fictional().stream().filter(this::isAppointed));
    return Stream.concat(
            users.flatMap(user -> toPerson(user, pending, existing).stream()),
            DemoServiceUsers.all().stream())
        .toList();
  }

  /** A fictional partnership does not exist until shortly after the first start. */
  private boolean isAppointed(DemoUser user) {
    return partnerships.of(user.person()).stream()
        .anyMatch(membership -> membership.partnership().equals(user.partnership().value()));
  }

  @Override
  public List<Role> roles() {
    return demonstration() ? ROLES : List.of();
  }

  static List<Role> bundledRoles() {
    return DemoDataFiles.read("roles")
        .valueStream()
        .map(
            role ->
                new Role(
                    role.path("role").asText(),
                    role.path("person").asText(),
                    role.path("partnership").asText(),
                    role.path("waiting").asText(),
                    role.path("picture").asText(),
                    role.path("opens").asText()))
        .toList();
  }

  @Override
  public Optional<String> startingPage(Role role) {
    if (!demonstration() || role.opens().isEmpty()) {
      return Optional.empty();
    }
    if (!role.opens().equals(INQUORATE_MEETING)) {
      return Optional.of(role.opens());
    }
    try {
      return queue.awaitUnlessStalled(DemoInquorateMeeting.CLERK.partnership()::equals)
          ? inquorateMeeting()
          : Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** One visitor at a time, so that two do not each start a meeting. */
  private synchronized Optional<String> inquorateMeeting() throws InterruptedException {
    Optional<String> underWay = meeting.find();
    // A script could time out on a lock that seeding holds.
    if (underWay.isEmpty() && queue.awaitUnlessStalled(partnership -> true)) {
      meeting.start().forEach(why -> LOG.warning(() -> "A demo script stopped early: " + why));
      underWay = meeting.find();
    }
    underWay.ifPresent(meeting::draftDecision);
    return underWay;
  }

  /** A partnership that is still to be seeded will start on its bundled policy. */
  @Override
  public List<Framework> frameworks() {
    if (!demonstration()) {
      return List.of();
    }
    List<PartnershipId> existing = provisioner.all();
    return DemoUser.partnerships(DemoUser.all().stream()).stream()
        .map(
            id ->
                Optional.of(id)
                    .filter(existing::contains)
                    .flatMap(this::inForce)
                    .orElseGet(() -> provisioner.framework(id)))
        .toList();
  }

  private Optional<Framework> inForce(PartnershipId partnership) {
    return partnerships
        .resolveCaller(new TenantUser(partnership, seeder.manager(partnership).person()))
        .map(caller -> caller.framework());
  }

  private Optional<Person> toPerson(
      DemoUser user, List<PartnershipId> pending, List<PartnershipId> existing) {
    if (pending.contains(user.partnership()) && DemoUser.all().contains(user)) {
      Framework framework = provisioner.framework(user.partnership());
      return Optional.of(toPerson(user, user.name(), user.capacities(framework), framework));
    }
    if (!existing.contains(user.partnership())) {
      return Optional.empty();
    }
    return partnerships
        .resolveCaller(new TenantUser(user.partnership(), user.person()))
        .map(caller -> toPerson(user, caller.name(), caller.capacities(), caller.framework()));
  }

  private static Person toPerson(
      DemoUser user, String name, List<String> capacities, Framework framework) {
    return new Person(
        user.person().value(),
        name,
        String.join(", ", capacities),
        user.partnership().value(),
        framework.name());
  }

  @Override
  public boolean isDemoUser(String personId) {
    return demonstration()
        && (DemoServiceUsers.contains(personId)
            || DemoUser.everyone().anyMatch(user -> user.person().value().equals(personId)));
  }

  @Override
  public Optional<String> tokenFor(String personId) {
    // The server checks tokens against the system clock, even if the demo's is moved.
    return isDemoUser(personId)
        ? Optional.of(issuer().issue(new PersonId(personId), Instant.now()))
        : Optional.empty();
  }

  private TokenIssuer issuer() {
    return new TokenIssuer(
        config.getValue("candour.demonstration.signing-key", String.class),
        config.getValue("mp.jwt.verify.issuer", String.class),
        config.getValue("mp.jwt.verify.audiences", String.class));
  }
}
