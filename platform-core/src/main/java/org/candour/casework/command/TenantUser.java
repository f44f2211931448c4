package org.candour.casework.command;

import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/**
 * The calling user and their partnership (the tenant). It is established once per request and
 * passed to every call.
 */
public record TenantUser(PartnershipId partnership, PersonId person) {}
