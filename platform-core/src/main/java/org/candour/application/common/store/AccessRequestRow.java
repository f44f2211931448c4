package org.candour.application.common.store;

import java.time.Instant;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.tenancy.PersonId;

/** A pending request for access to a case. */
public record AccessRequestRow(
    String caseReference, PersonId person, Instant askedAt, CaseSubject about) {}
