package org.candour.casework.store;

import java.time.Instant;
import org.candour.tenancy.PersonId;

/** A pending request for access to a case. */
public record AccessRequestRow(String caseReference, PersonId person, Instant askedAt) {}
