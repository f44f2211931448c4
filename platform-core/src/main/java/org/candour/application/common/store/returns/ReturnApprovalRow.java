package org.candour.application.common.store.returns;

import java.time.Instant;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/**
 * A request for a manager at the agency to approve a return.
 *
 * @param answer the response that the agency proposes to give, if the framework lists the options
 * @param handedBack the manager's reason for handing it back; empty while approval is pending
 */
public record ReturnApprovalRow(
    ReturnKey of,
    PersonId writer,
    PersonId manager,
    Instant at,
    Optional<String> answer,
    Optional<ByteString> handedBack) {}
