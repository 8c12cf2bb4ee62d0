print("running again")
undefined()
