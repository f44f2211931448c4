package org.candour.application.people.admin;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.tenancy.PersonId;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * The users who may open and close partnerships, from the setting {@value #SETTING}: a
 * comma-separated list of sign-in ids. Being an operator grants no permissions in any partnership.
 */
@ApplicationScoped
public class ServiceOperators {
  public static final String SETTING = "candour.service.operators";

  private final Set<PersonId> people;

  /** Reads the operators from the configuration. */
  public ServiceOperators() {
    this(ConfigProvider.getConfig().getOptionalValues(SETTING, String.class).orElse(List.of()));
  }

  /** Uses the given sign-in ids. */
  public ServiceOperators(List<String> named) {
    this.people =
        named.stream()
            .flatMap(
                signInId ->
                    PersonId.of(signInId.strip()).stream()) // an invalid id can never sign in
            .collect(Collectors.toUnmodifiableSet());
  }

  public boolean contains(PersonId person) {
    return people.contains(person);
  }
}
