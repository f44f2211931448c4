package org.candour.web.people.organisations;

import org.candour.web.common.form.ErrorSummary;

/** View model of the form that adds an organisation to the directory. */
public record AddOrganisationPage(
    String action,
    String cancelUrl,
    OrganisationFields.Inputs organisation,
    String key,
    ErrorSummary errors) {}
