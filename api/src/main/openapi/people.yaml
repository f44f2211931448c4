paths:
  /partnerships:
    get:
      operationId: listPartnerships
      tags: [partnerships]
      summary: List the partnerships in which the caller has a role
      responses:
        "200":
          description: The partnerships, sorted by name.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Partnerships" }
              example: { partnerships: [ { partnership: northshire, name: Northshire Safeguarding Partnership } ] }
        "404": null
  /join:
    post:
      operationId: acceptInvitation
      tags: [people]
      summary: Accept an invitation to a partnership
      description: |
        Links the caller's account to the invited person and grants that person's roles. The link works once;
        repeating the request as the same caller changes nothing. A link from `change-account` moves an existing person
        to the caller's account instead.

        If the invitation names an email address, the token must have the same `email` (case-insensitive) with
        `email_verified` true. Otherwise the caller has no access until the business unit confirms the account
        (`confirm-account`). The response is then 202. Repeat the request to learn the decision: 200 once confirmed,
        422 once declined.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/LinkReceived" }
            examples:
              link:
                summary: The link from the email
                value: { link: "https://candour.example.org/join/ashmere/mJ3cW1x0mQk7Jm0cG1Z5Yw8b2r4t6u8i0o2p4a6s8d0" }
      responses:
        "200":
          description: The invitation was accepted.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/JoinedPartnership" }
        "202":
          description: The business unit has been asked to confirm the account. The caller has no access yet.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/JoinedPartnership" }
        "400": { $ref: "#/components/responses/BadInput" }
        "404": null
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /operator/partnerships:
    get:
      operationId: listHostedPartnerships
      tags: [operator]
      summary: List all partnerships by name, without their data
      responses:
        "200":
          description: The partnerships, sorted by name.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OpenedPartnerships" }
    post:
      operationId: createPartnership
      tags: [operator]
      summary: Create a partnership
      description: |
        The partnership is available immediately, with its first policy version created from a template. The response
        contains a single-use invitation link for its first administrator, which is returned only once.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PartnershipToOpen" }
            examples:
              children:
                summary: Start from the national core template for children
                value: { name: Ashmere Safeguarding Partnership, region: england-and-wales, template: children, person: Jo Hartley, agency: council, post: business-manager }
      responses:
        "201":
          description: The invitation link for the first administrator.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FirstLink" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /operator/partnerships/{opened}/link:
    parameters:
      - $ref: "#/components/parameters/opened"
    post:
      operationId: createFirstInvitation
      tags: [operator]
      summary: Create a new invitation link for the first administrator
      description: Invalidates the previous link. Not available once an invitation has been accepted.
      responses:
        "201":
          description: The new link.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FirstLink" }
  /operator/partnerships/{opened}/closing:
    parameters:
      - $ref: "#/components/parameters/opened"
    post:
      operationId: closePartnership
      tags: [operator]
      summary: Close or reopen a partnership
      description: A closed partnership is read-only. Repeating the request changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PartnershipClosing" }
            examples:
              close:
                summary: Close the partnership
                value: { closed: true }
      responses:
        "200":
          description: The updated partnership.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PartnershipClosing" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPartnership
      tags: [partnerships]
      summary: Get the caller's roles in a partnership
      responses:
        "200":
          description: The caller's roles as text, and the framework in force today.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Desk" }
  /partnerships/{partnership}/sandbox:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getSandbox
      tags: [policy]
      summary: Get the partnership's sandbox
      description: |
        Returns 404 if no sandbox is open. Use the sandbox id like any partnership id. In the sandbox, the caller acts
        only as the person they have selected.
      responses:
        "200":
          description: The sandbox's clock, policy and people.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sandbox" }
    post:
      operationId: createSandbox
      tags: [policy]
      summary: Create a sandbox
      description: |
        Business unit only; 404 for others. The sandbox uses the latest revision of the given draft, which must be
        valid, or otherwise the policy in force. The caller acts as the first member of its business unit.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SandboxToOpen" }
            examples:
              inForce:
                summary: Use the policy in force
                value: {}
              draft:
                summary: Use a draft
                value: { draft: 01kd6w3y8rq3n9v4t5b6c7d8e9 }
      responses:
        "201":
          description: The sandbox was created.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sandbox" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/sandbox/clock:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: advanceSandboxClock
      tags: [policy]
      summary: Advance the sandbox clock
      description: The clock never goes back. The next deadline means that of the person the caller is acting as.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SandboxClock" }
            example: { forward: next-due }
      responses:
        "200":
          description: The updated sandbox.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sandbox" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
  /partnerships/{partnership}/sandbox/part:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: switchSandboxPerson
      tags: [policy]
      summary: Act as a different person in the sandbox
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SandboxPart" }
            example: { plays: business-manager }
      responses:
        "200":
          description: The sandbox, with the caller now acting as that person.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sandbox" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/sandbox/closing:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: closeSandbox
      tags: [policy]
      summary: Close the sandbox
      description: Business unit only. The sandbox can no longer be accessed. Returns 404 if none is open.
      responses:
        "200":
          description: The sandbox was closed.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PartnershipClosing" }
  /partnerships/{partnership}/organisations:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listOrganisations
      tags: [people]
      summary: List the named organisations and their contacts
      description: Business unit and scrutineers only. An organisation's `id` is accepted wherever an agency id is.
      responses:
        "200":
          description: The organisations in order of name, including archived ones.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Organisations" }
  /partnerships/{partnership}/organisations/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: recordOrganisation
      tags: [people]
      summary: Add or change an organisation, or add a contact to one
      description: Business unit only. To remove a contact, use `end-appointment` or `withdraw-invitation`.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/OrganisationEntry" }
            examples:
              add-organisation:
                summary: Add a school with a team mailbox
                value: { do: add-organisation, agency: education, name: Millbrook Primary School, mailbox: safeguarding@example.org }
      responses:
        "200":
          description: The organisation as it now is.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Organisation" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/organisations/import:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: importOrganisations
      tags: [people]
      summary: Preview or import organisations from a spreadsheet or Word table
      description: >-
        Business unit only. The option `invite-contacts` adds the contacts too.
        Without `save`, nothing changes. Repeating a request adds nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ImportRequest" }
      responses:
        "200":
          description: What was imported, or would be.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/HistoryImport" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/people/import:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: importPeople
      tags: [people]
      summary: Preview or import people from a spreadsheet or Word table
      description: >-
        For those who may invite people. Each new person is invited once, and a known person gets the roles that they lack.
        Without a mail server, `links` has the invitation links.
        Without `save`, nothing changes. Repeating a request adds nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ImportRequest" }
      responses:
        "200":
          description: What was imported, or would be.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/HistoryImport" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/people:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listPeople
      tags: [people]
      summary: List people with their past, current and future appointments, and the vacant seats
      description: |
        `state` and the vacancies are as of one date. Permissions come from these appointments and are evaluated on
        each request.
      parameters:
        - name: day
          in: query
          description: The date to report on. Defaults to today.
          schema: { type: string, format: date, example: "2026-01-14" }
      responses:
        "200": { $ref: "#/components/responses/PeopleNow" }
        "400": { $ref: "#/components/responses/BadInput" }
  /partnerships/{partnership}/people/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: recordOnPeople
      tags: [people]
      summary: Record an entry in the partnership journal
      description: |
        `do` selects the operation: a person's name, an invitation, contact details, an appointment, its end, the
        withdrawal of a wrong entry, or an erasure. An appointment that a rule excludes is refused with that rule,
        even as a report. Users cannot appoint themselves. `withdraw-appointment` and `erase` require `If-Match`.
        Maximum body size: 64 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/ifMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PeopleEntry" }
            examples:
              name-person:
                summary: Add a person
                value: { do: name-person, person: 8f14e45f, name: Ann Carter }
              invite-person:
                summary: Invite a person to a post
                value: { do: invite-person, address: ann.carter@example.org, name: Ann Carter, agency: icb, kind: post, post: designated-nurse, from: "2026-04-01" }
              appoint:
                summary: Appoint a person to a seat for two years
                value: { do: appoint, person: 8f14e45f, agency: icb, kind: seat, body: review-panel, seat: health, from: "2026-04-01", until: "2028-03-31" }
              end-appointment:
                summary: End an appointment immediately
                value: { do: end-appointment, appointment: 01kc0t9x4c0000000000000000, because: left }
              erase:
                summary: Erase the name of a person who left long ago
                value: { do: erase, values: [{ place: 7, field: name }], reason: Asked for by the person and granted., confirm: cannot be undone }
      responses:
        "200": { $ref: "#/components/responses/PeopleNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/PeopleChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "428": { $ref: "#/components/responses/TagNeeded" }
  /partnerships/{partnership}/people/journal:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPeopleJournal
      tags: [people]
      summary: Get the partnership journal, with each entry's verdict and hashes
      description: For users who make appointments, and scrutineers. Recorded in the access log.
      parameters:
        - $ref: "#/components/parameters/sincePlace"
      responses:
        "200":
          description: The entries in order, and whether the hash chain is intact.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PeopleJournal" }
        "400": { $ref: "#/components/responses/BadInput" }

components:
  schemas:
    OrganisationEntry:
      oneOf:
        - $ref: "#/components/schemas/AddOrganisation"
        - $ref: "#/components/schemas/ChangeOrganisation"
        - $ref: "#/components/schemas/AddOrganisationContact"
      discriminator:
        propertyName: do
        mapping:
          add-organisation: "#/components/schemas/AddOrganisation"
          change-organisation: "#/components/schemas/ChangeOrganisation"
          add-contact: "#/components/schemas/AddOrganisationContact"
    AddOrganisation:
      type: object
      description: Adds an organisation, optionally with its first contact.
      required: [do, agency, name]
      additionalProperties: false
      properties:
        do: { type: string, enum: [add-organisation] }
        agency: { type: string, maxLength: 200, description: "The framework's agency that it comes under. Empty for none." }
        name: { type: string, maxLength: 120 }
        location: { type: string, maxLength: 60, description: "A town or postcode, required if another has the same name." }
        mailbox: { type: string, maxLength: 200, description: The team mailbox. }
        telephone: { type: string, maxLength: 200 }
        contact: { $ref: "#/components/schemas/NewContact" }
    ChangeOrganisation:
      type: object
      description: Replaces all the details of an organisation.
      required: [do, organisation, agency, name]
      additionalProperties: false
      properties:
        do: { type: string, enum: [change-organisation] }
        organisation: { type: string, maxLength: 200, description: The organisation's id. }
        agency: { type: string, maxLength: 200, description: "The framework's agency that it comes under. Empty for none." }
        name: { type: string, maxLength: 120 }
        location: { type: string, maxLength: 60, description: "A town or postcode, required if another has the same name." }
        mailbox: { type: string, maxLength: 200, description: The team mailbox. }
        telephone: { type: string, maxLength: 200 }
        archived: { type: boolean }
    AddOrganisationContact:
      type: object
      description: Appoints the known person with this email address, or invites a new one.
      required: [do, organisation, name, address]
      additionalProperties: false
      properties:
        do: { type: string, enum: [add-contact] }
        organisation: { type: string, maxLength: 200, description: The organisation's id. }
        name: { type: string, maxLength: 200 }
        address: { type: string, maxLength: 200, description: Their work email address. }
        telephone: { type: string, maxLength: 200 }
    Organisations:
      x-record: org.candour.api.people.organisations.OrganisationsResource$Organisations
    Organisation:
      x-record: org.candour.api.people.organisations.OrganisationResponse
      properties:
        displayName: { description: The name with the location. }
        agency: { description: The agency that it comes under. Empty for none. }
    OrganisationReferrer:
      x-record: org.candour.api.people.organisations.OrganisationResponse$ReferrerResponse
      description: Who referred for it through the public form, if the caller can read that referral. The details are unconfirmed and grant no access.
    OrganisationContact:
      x-record: org.candour.application.people.organisations.OrganisationContact
      properties:
        invited: { description: Whether they have yet to accept their invitation. }
    OpenedPartnerships:
      x-record: org.candour.api.people.admin.OperatorResource$OpenPartnerships
    OpenedPartnership:
      x-record: org.candour.api.people.admin.OperatorResource$Row
      properties:
        closed: { description: When the partnership was closed. }
    PartnershipToOpen:
      type: object
      required: [name, region, template, person, agency, post]
      additionalProperties: false
      properties:
        name: { type: string, maxLength: 120 }
        region: { type: string, description: The region whose bank holidays apply. }
        template:
          type: string
          description: >-
            What the first policy version covers: `children`, `adults`, `domestic-abuse`, `children-and-adults-only`,
            `children-and-domestic-abuse`, `adults-and-domestic-abuse`, or `children-and-adults` for all three.
        person: { type: string, maxLength: 120, description: The name of the first administrator. }
        agency: { type: string, description: "The administrator's agency, as an id in the template." }
        post: { type: string, description: "The administrator's post, as an id in the template." }
    LinkReceived:
      type: object
      required: [link]
      additionalProperties: false
      properties:
        link: { type: string, maxLength: 200, description: "The invitation link, exactly as received." }
    JoinedPartnership:
      x-record: org.candour.api.people.JoinResource$Joined
      properties:
        awaitingConfirmation: { description: True with status 202. }
    FirstLink:
      x-record: org.candour.api.people.admin.OperatorResource$LinkResponse
      properties:
        partnership: { description: The generated partnership id. }
        link: { description: "A single-use link, for the invited person only." }
    PartnershipClosing:
      type: object
      required: [closed]
      additionalProperties: false
      properties:
        closed: { type: boolean }
    Sandbox:
      x-record: org.candour.api.people.sandbox.SandboxResponse
      properties:
        sandbox: { description: "The sandbox id, used like any partnership id." }
        now: { description: The current time on the sandbox clock. }
        goesBy:
          type: object
          description: The policy text that the sandbox uses.
          required: [says]
          additionalProperties: false
          properties:
            says: { type: string, example: version 2 of your policy }
            version: { type: integer, description: "The version used, or the version that the draft changes." }
            draft: { type: string, description: "The draft, if one is used." }
            revision: { type: integer, description: The draft's revision. }
            savedAt: { type: string, format: date-time }
        plays: { description: "The person the caller is acting as. Absent until one is selected." }
        people:
          type: array
          items:
            type: object
            required: [person, name]
            additionalProperties: false
            properties:
              person: { type: string }
              name: { type: string }
    SandboxToOpen:
      type: object
      additionalProperties: false
      properties:
        draft: { type: string, description: The draft to use. }
    SandboxClock:
      type: object
      required: [forward]
      additionalProperties: false
      properties:
        forward: { type: string, enum: [day, week, next-due] }
    SandboxPart:
      type: object
      required: [plays]
      additionalProperties: false
      properties:
        plays: { type: string, description: The sandbox person to act as. }
    Partnerships:
      x-record: org.candour.api.people.PartnershipsResource$Partnerships
    Partnership:
      x-record: org.candour.application.common.lists.ListRows$Membership
    Desk:
      x-record: org.candour.api.people.CallerResource$CallerResponse
      properties:
        capacities: { description: "The caller's roles in the partnership, as text." }
        agencies: { description: The agencies that the caller works for. }
        runs: { description: Whether the caller has a business unit post. }
        framework: { description: The version in force today. }
    PeopleEntry:
      description: An operation on people, selected by `do`.
      oneOf:
        - $ref: "#/components/schemas/NamePerson"
        - $ref: "#/components/schemas/InvitePerson"
        - $ref: "#/components/schemas/InviteAgain"
        - $ref: "#/components/schemas/WithdrawInvitation"
        - $ref: "#/components/schemas/ConfirmAccount"
        - $ref: "#/components/schemas/DeclineAccount"
        - $ref: "#/components/schemas/ChangeAccount"
        - $ref: "#/components/schemas/SayHowToReach"
        - $ref: "#/components/schemas/EndSessions"
        - $ref: "#/components/schemas/Appoint"
        - $ref: "#/components/schemas/EndAppointment"
        - $ref: "#/components/schemas/WithdrawAppointment"
        - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          name-person: "#/components/schemas/NamePerson"
          invite-person: "#/components/schemas/InvitePerson"
          invite-again: "#/components/schemas/InviteAgain"
          withdraw-invitation: "#/components/schemas/WithdrawInvitation"
          confirm-account: "#/components/schemas/ConfirmAccount"
          decline-account: "#/components/schemas/DeclineAccount"
          change-account: "#/components/schemas/ChangeAccount"
          say-how-to-reach: "#/components/schemas/SayHowToReach"
          end-sessions: "#/components/schemas/EndSessions"
          appoint: "#/components/schemas/Appoint"
          end-appointment: "#/components/schemas/EndAppointment"
          withdraw-appointment: "#/components/schemas/WithdrawAppointment"
          erase: "#/components/schemas/Erase"
    NamePerson:
      description: Adds a person or changes their name.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, name]
          properties:
            do: { type: string, enum: [name-person] }
            person: { type: string, minLength: 1, maxLength: 80, description: "The person's id at the identity provider, which is the token's `sub`." }
            name: { type: string, maxLength: 200 }
            address: { type: string, maxLength: 200, description: "The person's work email address. If omitted, it is unchanged." }
    InvitePerson:
      description: |
        Emails a new person a single-use invitation link, which binds the account that they sign in with. On
        accepting, they get the role given here, as with `appoint`. If the service sends no email, hand over `link`
        from the response.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, address, name, agency, kind, from]
          properties:
            do: { type: string, enum: [invite-person] }
            address: { type: string, maxLength: 200, description: "The person's work email address, which must be unique in the partnership." }
            name: { type: string, maxLength: 200 }
            telephone: { type: string, maxLength: 200 }
            agency: { type: string, maxLength: 200, description: The agency that the person acts for in this role. }
            kind: { $ref: "#/components/schemas/HoldingKind" }
            post: { type: string, maxLength: 200 }
            body: { type: string, maxLength: 200 }
            seat: { type: string, maxLength: 200 }
            from: { $ref: "#/components/schemas/GivenDay" }
            until: { $ref: "#/components/schemas/GivenDay" }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    InviteAgain:
      description: Issues a new link for a pending invitation and invalidates the previous one.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [invite-again] }
            person: { type: string, minLength: 1, maxLength: 80, description: "The person's id, from `listPeople`." }
    WithdrawInvitation:
      description: Withdraws a pending invitation and its appointments.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [withdraw-invitation] }
            person: { type: string, minLength: 1, maxLength: 80, description: "The person's id, from `listPeople`." }
    ConfirmAccount:
      description: |
        The business unit confirms that a waiting account belongs to the invited person. The account has their roles
        from then on. You cannot confirm your own account, or one with your email address.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, request]
          properties:
            do: { type: string, enum: [confirm-account] }
            request: { type: integer, format: int64, minimum: 1, description: From `accountsToConfirm` in `listPeople`. }
    DeclineAccount:
      description: |
        The business unit declines a waiting account. The link that it used stops working and a new one is emailed to the
        invited address. If the service sends no email, hand over `link` from the response.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, request]
          properties:
            do: { type: string, enum: [decline-account] }
            request: { type: integer, format: int64, minimum: 1, description: From `accountsToConfirm` in `listPeople`. }
    ChangeAccount:
      description: |
        The business unit issues a link that moves a person to a new account, in place of any pending one. The person keeps
        their id, roles and records, and their current account works until the link is used (`acceptInvitation`). The link is emailed
        to `address`. If the service sends no email, hand over `link` from the response.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, address]
          properties:
            do: { type: string, enum: [change-account] }
            person: { type: string, minLength: 1, maxLength: 80, description: "The person's id, from `listPeople`." }
            address: { type: string, minLength: 1, maxLength: 200, description: The email address of the new account. It becomes their work address. }
    SayHowToReach:
      description: |
        Sets a person's contact details. Users set their own; the business unit can set anyone's. Omitted fields are
        cleared. `from` and `until` are the first and last day away, and apply only with `coveredBy` or `away`. During
        that period, the covering person gets the emails about cases that they can also access.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [say-how-to-reach] }
            person: { type: string, minLength: 1, maxLength: 80 }
            telephone: { type: string, maxLength: 200 }
            coveredBy: { type: string, maxLength: 80 }
            away: { type: boolean, description: Send true without `coveredBy` if they are away and no one covers. It is ignored with `coveredBy`. }
            from: { $ref: "#/components/schemas/GivenDay" }
            until: { $ref: "#/components/schemas/GivenDay" }
    EndSessions:
      description: |
        Business unit only. Ends every browser session of another person who has a role today. Within 5 seconds, their
        tokens from an earlier sign-in (`auth_time`, or else `iat`) get 401, except in requests for another partnership.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [end-sessions] }
            person: { type: string, minLength: 1, maxLength: 80, description: "The person's id, from `listPeople`." }
    Appoint:
      description: |
        Appoints a person. Use `post` with `kind` `post`, and `body` and `seat` with `seat` or `deputy`. A past start
        date is recorded as late; a future one takes effect on that date. `until` is the last day (inclusive).
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, agency, kind, from]
          properties:
            do: { type: string, enum: [appoint] }
            person: { type: string, minLength: 1, maxLength: 80 }
            agency: { type: string, maxLength: 200, description: The agency that the person acts for in this role. }
            kind: { $ref: "#/components/schemas/HoldingKind" }
            post: { type: string, maxLength: 200 }
            body: { type: string, maxLength: 200 }
            seat: { type: string, maxLength: 200 }
            from: { $ref: "#/components/schemas/GivenDay" }
            until: { $ref: "#/components/schemas/GivenDay" }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    EndAppointment:
      description: |
        Ends an appointment. Without `until`, its permissions end immediately, even with a valid token, although the
        appointment still counts for that day. With `until`, that is the last day (inclusive).

        If `because` is `left` and `otherRoles` is true, the person's other appointments for the same agency end with it, and
        any that would start later is withdrawn. If one of them cannot be ended, none is.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, appointment, because]
          properties:
            do: { type: string, enum: [end-appointment] }
            appointment: { type: string, maxLength: 200 }
            until: { $ref: "#/components/schemas/GivenDay" }
            because: { $ref: "#/components/schemas/EndedBecause" }
            reason: { type: string, maxLength: 20000 }
            otherRoles: { type: boolean, description: "Only if `because` is `left`. The default is false, which ends this appointment alone." }
    WithdrawAppointment:
      description: |
        Withdraws a mistaken appointment, or the end of one, by the sequence number of its entry. A withdrawn
        appointment is treated as never held. Requires `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place]
          properties:
            do: { type: string, enum: [withdraw-appointment] }
            place: { type: integer, format: int64, minimum: 1 }
            reason: { type: string, maxLength: 20000 }
    HoldingKind:
      type: string
      enum: [post, seat, deputy, agency]
    EndedBecause:
      type: string
      enum: [left, moved, term-over, stood-down, removed, other]
    People:
      x-record: org.candour.api.people.PeopleResponse
      properties:
        day: { description: The date that the response applies to. }
        manages: { description: Whether the caller may add and appoint people. }
        unheld: { description: Posts that each agency must have and that are vacant. }
        dueWithNobody: { description: "Tasks now due, in the cases that the caller can access, that no one is available to do." }
    HandedLink:
      x-record: org.candour.api.people.PeopleResponse$InvitationLinkResponse
      description: The new invitation link, if the service sends no email. Returned only once.
      properties:
        address: { description: "A single-use link, for the invited person only." }
    DueWithNobody:
      x-record: org.candour.api.people.PeopleResponse$UnassignedTask
      description: A task that is due and that no one is available to do.
      properties:
        reference: { description: The case reference. Empty for a recurring task outside any case. }
        dueBefore: { description: The instant at which it becomes overdue. }
        says: { description: The reason why no one is available. }
    Person:
      x-record: org.candour.api.people.PeopleResponse$PersonResponse
      properties:
        person: { description: "The id of the person's first account at the identity provider, or a temporary id until they accept their invitation." }
        address: { description: "The person's work email address. Shown to users who may add people." }
        telephone: { description: "Shown to the person and to users who may add people." }
        account: { description: "The `sub` that they sign in with, if they have moved to a new account. Shown to users who may add people." }
    PersonCover:
      x-record: org.candour.api.people.PeopleResponse$Cover
      description: The person who covers for them, with the first and last day.
    PersonAway:
      x-record: org.candour.api.people.PeopleResponse$Away
      description: The first and last day that they are away, whether or not anyone covers.
    PersonInvitation:
      x-record: org.candour.api.people.PeopleResponse$Invitation
      description: "A pending invitation. The person has no roles until they accept. Shown to users who may add people."
      properties:
        until: { description: When the link expires. }
        accountsToConfirm: { description: Oldest first. }
    PersonAccountChange:
      x-record: org.candour.api.people.PeopleResponse$AccountChange
      description: A pending link that moves the person to a new account. Shown to users who may add people.
      properties:
        id: { description: The `person` to send in `invite-again` and `withdraw-invitation`. }
        address: { description: "The email address of the new account. Absent if erased." }
    AccountToConfirm:
      x-record: org.candour.api.people.PeopleResponse$AccountToConfirm
      description: An account that used the link and is not verified for the invited address. It has no access unless it is confirmed.
      properties:
        request: { description: Identifies it in `confirm-account` and `decline-account`. }
        account: { description: The `sub` of its token. }
        name: { description: "The name on the account, which its holder may have chosen. Absent if not provided, or erased." }
        address: { description: "The account's email address. Absent if not provided, or erased." }
        addressVerified: { description: Whether the identity provider had verified that address. }
    Appointment:
      x-record: org.candour.api.people.PeopleResponse$AppointmentResponse
      properties:
        place: { description: The sequence number of the entry that made the appointment. }
        kind: { $ref: "#/components/schemas/HoldingKind" }
        says: { description: "The role, as text." }
        until: { description: "The last day (inclusive)." }
        left: { description: The time on its last day at which the appointment stopped granting permissions. }
        because: { $ref: "#/components/schemas/EndedBecause" }
        endPlace: { description: The sequence number of the entry that ended the appointment early. }
    Vacancy:
      x-record: org.candour.api.people.PeopleResponse$VacancyResponse
    UnheldPost:
      x-record: org.candour.api.people.PeopleResponse$UnheldResponse
    PeopleJournal:
      x-record: org.candour.api.people.PeopleResource$Journal
    PeopleChangedProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          required: [current]
          properties:
            current: { $ref: "#/components/schemas/People" }
