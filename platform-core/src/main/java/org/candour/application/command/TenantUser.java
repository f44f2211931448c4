package org.candour.application.command;

import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * The calling user and their partnership (the tenant). It is established once per request and
 * passed to every call.
 */
public record TenantUser(PartnershipId partnership, PersonId person) {}
