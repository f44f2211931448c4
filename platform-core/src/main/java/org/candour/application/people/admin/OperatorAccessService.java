package org.candour.application.people.admin;

import jakarta.inject.Inject;
import java.time.InstantSource;
import java.util.Optional;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.Store;
import org.candour.domain.tenancy.PersonId;

/** The entry point to tenant administration, available only to service operators. */
@SingletonBean
public class OperatorAccessService {
  private final ServiceOperators operators;
  private final Store store;
  private final PolicyTextService texts;
  private final InstantSource clock;

  @Inject
  public OperatorAccessService(
      ServiceOperators operators, Store store, PolicyTextService texts, InstantSource clock) {
    this.operators = operators;
    this.store = store;
    this.texts = texts;
    this.clock = clock;
  }

  public boolean isOperator(PersonId person) {
    return operators.contains(person);
  }

  /** Returns the administration service, or empty if the user is not an operator. */
  public Optional<TenantAdminService> adminServiceFor(PersonId person) {
    return isOperator(person)
        ? Optional.of(new TenantAdminService(person, store, texts, clock))
        : Optional.empty();
  }
}
