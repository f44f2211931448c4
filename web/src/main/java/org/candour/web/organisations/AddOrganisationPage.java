package org.candour.web.organisations;

import org.candour.web.form.ErrorSummary;

/** View model of the form that adds an organisation to the directory. */
public record AddOrganisationPage(
    String action,
    String cancelUrl,
    OrganisationFields.Inputs organisation,
    String key,
    ErrorSummary errors) {}
