package org.candour.deploy.demo;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.candour.api.auth.TokenIssuer;
import org.candour.application.Casework;
import org.candour.application.cdi.SingletonBean;
import org.candour.application.command.TenantUser;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.DemoSignIns;
import org.eclipse.microprofile.config.Config;

/**
 * Supplies the demo users and issues API tokens for them, which are verified like any other. Has no
 * users outside demo mode.
 */
@SingletonBean
public class DemoSignInProvider implements DemoSignIns {
  private final Config config;
  private final DemoSeeder seeder;
  private final Casework casework;
  private final AtomicInteger listings = new AtomicInteger();

  @Inject
  public DemoSignInProvider(Config config, DemoSeeder seeder, Casework casework) {
    this.config = config;
    this.seeder = seeder;
    this.casework = casework;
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
    Stream<DemoUser> users =
        Stream.concat(
            DemoUser.all().stream(), DemoUser.fictional().stream().filter(this::isAppointed));
    List<Person> people =
        Stream.concat(users.flatMap(i -> toPerson(i).stream()), DemoServiceUsers.all().stream())
            .toList();
    listings.updateAndGet(count -> Math.min(2, count + 1));
    return people;
  }

  /**
   * Returns whether the first page has been served. It lists the users, and the launcher lists them
   * again as soon as it has received that page.
   */
  public boolean hasServedFirstPage() {
    return listings.get() > 1;
  }

  /** A fictional partnership does not exist until shortly after the first start. */
  private boolean isAppointed(DemoUser user) {
    return casework.partnerships().of(user.person()).stream()
        .anyMatch(membership -> membership.partnership().equals(user.partnership().value()));
  }

  @Override
  public List<Role> roles() {
    return demonstration() ? bundledRoles() : List.of();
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
                    role.path("picture").asText()))
        .toList();
  }

  private Optional<Person> toPerson(DemoUser user) {
    return casework
        .partnerships()
        .resolveCaller(new TenantUser(user.partnership(), user.person()))
        .map(
            caller ->
                new Person(
                    user.person().value(),
                    caller.name(),
                    String.join(", ", caller.capacities()),
                    user.partnership().value(),
                    caller.framework().name()));
  }

  @Override
  public boolean isDemoUser(String personId) {
    return demonstration()
        && Stream.concat(
                Stream.concat(DemoUser.all().stream(), DemoUser.fictional().stream())
                    .map(i -> i.person().value()),
                DemoServiceUsers.all().stream().map(Person::id))
            .anyMatch(personId::equals);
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
