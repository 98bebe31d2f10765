/// Emails with `{Q}` in the place of a question. Their author had not seen the matcher.
let politeEmails = """
    Hello,

    I hope your week is going well. {Q}

    Kind regards,
    Margaret Ellis
    ====
    Hi there,

    Sorry to bother you on a Monday morning.

    {Q}

    Thanks,
    Tom
    ====
    Dear Sir or Madam,

    I have been a customer for some years and have never needed to write before. {Q}

    Yours faithfully,
    H. R. Whitcombe
    ====
    Good morning,

    My sister recommended you to me. She speaks very highly of your team.

    {Q}

    Best wishes,
    Priya
    ====
    Hey folks,

    Quick one before I run off to a meeting. {Q}

    Cheers,
    Dan

    Sent from my iPhone
    ====
    Dear team,

    I am not sure if you are the right people to ask, so please pass this on if not.

    {Q}

    Sincerely,
    Laura Chen
    Office Manager | Birch & Partners
    +44 20 7946 0101

    This message is confidential and intended only for the addressee. If you received it in \
    error, please notify the sender and delete it.
    ====
    Hello again,

    Happy New Year to you all! I hope you had some rest. {Q}

    Warmly,
    Ingrid
    ====
    Hi,

    {Q}

    No rush at all, I know it is a busy season.

    Many thanks,
    Omar
    ====
    Good afternoon,

    I am writing on behalf of my father, who is not comfortable with computers. He asked me to \
    find out for him. {Q}

    Regards,
    Stephen Doyle
    ====
    Hi team,

    Apologies if this is a silly question. I did have a look around first.

    {Q}

    Thank you so much,
    Becky x
    ====
    Dear Customer Service,

    I trust this finds you well. {Q} I would be grateful for your advice.

    With best regards,
    Dr Amara Okafor
    Senior Lecturer
    University of Westbridge
    ====
    Morning!

    It is pouring here, so I am finally getting through my to-do list. {Q}

    Ta,
    Jo
    ====
    Hello,

    Please excuse my English, it is not my first language. I hope you understand me.

    {Q}

    Greetings from Lisbon,
    Rui Matos
    ====
    To whom it may concern,

    A colleague suggested that I get in touch. {Q}

    Respectfully,
    George Patel

    Northfield Ltd is registered in England and Wales, no. 01234567. Registered office: 4 Mill \
    Lane, Leeds. Views expressed are those of the author alone.
    ====
    Hi all,

    We have just come home from two weeks away and I am catching up on everything. The kids are \
    finally asleep. {Q}

    All the best,
    Hannah and Mike
    ====
    Good evening,

    I realise it is late and do not expect to hear tonight.

    {Q}

    Have a pleasant evening,
    Victor
    ====
    Hello there,

    First of all, thank you for being so friendly last time. It made my day. {Q}

    Gratefully,
    Susan Park
    ====
    Hi,

    I meant to write last week but life got in the way. {Q}

    Best,
    Alex
    --
    Alex Romero (they/them)
    Freelance illustrator
    www.alexdraws.example
    ====
    Dear all,

    I have recently taken over from a colleague who retired, and I am still finding my feet.

    {Q}

    Kind regards,
    Nina Berg

    Please consider the environment before printing this email.
    ====
    Hiya,

    My partner and I were talking over dinner and neither of us knew. {Q}

    Thanks a million,
    Ciara
    ====
    Dear friends,

    I am eighty-two and my granddaughter has shown me how to do this. Do bear with me. {Q}

    Yours sincerely,
    Arthur Bell (Mr)
    ====
    Hello support,

    I am on the train, so forgive any typos.

    {Q}

    Thanks in advance,
    Ken

    Get Outlook for Android
    ====
    Good day,

    I hope everyone there is keeping well. There is one thing I have been wondering about. {Q}

    I look forward to hearing from you.
    Fatima Noor
    Noor Consulting

    DISCLAIMER: This email may contain privileged information. Any unauthorised use or \
    disclosure is prohibited. We accept no liability for viruses.
    ====
    Hi guys,

    Big fan of what you do, keep it up! {Q}

    Have a great weekend,
    Luke
    ====
    Hello,

    My neighbour thought you would know best. It has been a hectic month, so I will keep this \
    short.

    {Q}

    Thank you for your time,
    Elena Rossi
    Tel. 020 7946 0555
    """.split(separator: "\n====\n")
