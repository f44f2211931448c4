package org.candour.deploy.demonstration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.api.identity.TokenIssuer;
import org.candour.casework.Casework;
import org.candour.casework.command.Who;
import org.candour.edge.SignIns;
import org.candour.tenancy.PersonId;
import org.eclipse.microprofile.config.Config;

/**
 * Supplies the demo users and issues API tokens for them, which are verified like any other. Has no
 * users outside demo mode.
 */
@ApplicationScoped
public class DemonstrationSignIns implements SignIns {
  private final Config config;
  private final Demonstration demonstration;
  private final Casework casework;
  private final InstantSource clock;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected DemonstrationSignIns() {
    this.config = null;
    this.demonstration = null;
    this.casework = null;
    this.clock = null;
  }

  @Inject
  public DemonstrationSignIns(
      Config config, Demonstration demonstration, Casework casework, InstantSource clock) {
    this.config = config;
    this.demonstration = demonstration;
    this.casework = casework;
    this.clock = clock;
  }

  @Override
  public boolean demonstration() {
    return demonstration.on();
  }

  @Override
  public List<Person> people() {
    return demonstration()
        ? Stream.concat(
                Invented.all().stream().flatMap(i -> one(i).stream()), OfTheService.all().stream())
            .toList()
        : List.of();
  }

  private Optional<Person> one(Invented invented) {
    return casework
        .partnerships()
        .standing(new Who(invented.partnership(), invented.person()))
        .map(
            caller ->
                new Person(
                    invented.person().value(),
                    caller.name(),
                    String.join(", ", caller.capacities()),
                    invented.partnership().value(),
                    caller.framework().name()));
  }

  @Override
  public boolean invented(String personId) {
    return demonstration()
        && Stream.concat(
                Invented.all().stream().map(i -> i.person().value()),
                OfTheService.all().stream().map(Person::id))
            .anyMatch(personId::equals);
  }

  @Override
  public Optional<String> tokenFor(String personId) {
    return invented(personId)
        ? Optional.of(issuer().issue(new PersonId(personId), clock.instant()))
        : Optional.empty();
  }

  private TokenIssuer issuer() {
    return new TokenIssuer(
        config.getValue("candour.demonstration.signing-key", String.class),
        config.getValue("mp.jwt.verify.issuer", String.class),
        config.getValue("mp.jwt.verify.audiences", String.class));
  }
}
