package org.candour.operating;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.InstantSource;
import java.util.Optional;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.store.Store;
import org.candour.tenancy.PersonId;

/** The entry point to tenant administration, available only to service operators. */
@ApplicationScoped
public class Operating {
  private final ServiceOperators operators;
  private final Store store;
  private final PolicyTexts texts;
  private final InstantSource clock;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Operating() {
    this.operators = null;
    this.store = null;
    this.texts = null;
    this.clock = null;
  }

  @Inject
  public Operating(
      ServiceOperators operators, Store store, PolicyTexts texts, InstantSource clock) {
    this.operators = operators;
    this.store = store;
    this.texts = texts;
    this.clock = clock;
  }

  public boolean isFor(PersonId person) {
    return operators.include(person);
  }

  /** Returns the administration service, or empty if the user is not an operator. */
  public Optional<OperatorDesk> as(PersonId person) {
    return isFor(person)
        ? Optional.of(new OperatorDesk(person, store, texts, clock))
        : Optional.empty();
  }
}
